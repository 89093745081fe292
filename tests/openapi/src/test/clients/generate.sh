#!/bin/sh
# Generates the clients of the node at $NODE_URL into the current directory, which has openapi-generator-cli.jar.
set -e
# tag::generate[]
curl -fsS -H "Authorization: Bearer $TOKEN" -o openapi.json "$NODE_URL/rpc/openapi.json"
java -jar openapi-generator-cli.jar generate -i openapi.json -o java-client \
	-g java --library native -p useJakartaEe=true,openApiNullable=false
java -jar openapi-generator-cli.jar generate -i openapi.json -o typescript-client \
	-g typescript-fetch
# end::generate[]
java -jar openapi-generator-cli.jar validate -i openapi.json
