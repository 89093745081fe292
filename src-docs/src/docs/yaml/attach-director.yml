rpcnet:
  node:
    role: director
  director:
    forward: shop.*
    attach:
      "[shop-17.example.org]": shop.Stock, shop.Printer # key: a name in the worker's certificate
      "[*.kiosks.example.org]": shop.Printer
