name: web
version: 1.33.4
maximun: 5
