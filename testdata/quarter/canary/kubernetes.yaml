kubernetes:
- version: 1.34.3
  classification: supported
- version: 1.33.7
  classification: supported
- version: 1.32.11
  classification: supported
- version: 1.32.9
  classification: deprecated
  expirationDate: "2026-10-31T23:59:59Z"
