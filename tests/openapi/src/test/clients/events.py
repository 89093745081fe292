import json
import os
from urllib.request import Request, urlopen

url = os.environ["NODE_URL"] + "/rpc/shop.Tickets/v1/payments"
headers = {"Authorization": "Bearer " + os.environ["TOKEN"], "Content-Type": "application/json"}

# tag::read[]
for line in urlopen(Request(url, b'{"count":2}', headers)):
    if line == b"event: complete\n": break
    if line == b"event: error\n": raise RuntimeError("The stream failed")
    if line.startswith(b"data: "): print(json.loads(line[6:]))
else: raise RuntimeError("The stream was cut")
# end::read[]
