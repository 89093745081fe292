spring:
  security:
    oauth2:
      resourceserver:
        opaquetoken: # not needed with your own introspector
          introspection-uri: https://id.example.com/oauth2/introspect
          client-id: shop
          client-secret: ${shop.introspection-secret}
