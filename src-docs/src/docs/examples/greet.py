import json
import os
from urllib.request import Request, urlopen

url = "http://localhost:8080/rpc/demo.Greeter/v1/greet"
headers = {"Authorization": "Bearer " + os.environ["TOKEN"], "Content-Type": "application/json"}
body = json.dumps({"name": "Ada"}).encode()
with urlopen(Request(url, body, headers)) as response:
    print(json.load(response))
