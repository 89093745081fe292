springdoc:
  swagger-ui:
    url: /rpc/openapi.json
rpcnet:
  http:
    openapi:
      anonymous: true # Swagger UI loads the document before you can enter a token
