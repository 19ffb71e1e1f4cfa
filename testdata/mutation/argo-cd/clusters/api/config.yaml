version: 1.33.4
unused: text
