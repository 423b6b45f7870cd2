"""Puts, gets or deletes one object in the bucket of an OBC. The arguments are the HTTP method and the object's content."""

import hashlib
import hmac
import http.client
import os
import ssl
import sys
import time


def sha256(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def signed_headers(method: str, host: str, path: str, body: str) -> "dict[str, str]":
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    scope = [now[:8], os.environ.get("BUCKET_REGION") or "us-east-1", "s3", "aws4_request"]
    headers = {"host": host, "x-amz-content-sha256": sha256(body), "x-amz-date": now}
    names = ";".join(headers)
    request = "\n".join([method, path, "", *map(":".join, headers.items()), "", names, sha256(body)])
    signature = ("AWS4" + os.environ["AWS_SECRET_ACCESS_KEY"]).encode()
    for part in [*scope, "\n".join(["AWS4-HMAC-SHA256", now, "/".join(scope), sha256(request)])]:
        signature = hmac.new(signature, part.encode(), "sha256").digest()
    credential = "/".join([os.environ["AWS_ACCESS_KEY_ID"], *scope])
    return {**headers, "authorization": f"AWS4-HMAC-SHA256 Credential={credential}, SignedHeaders={names}, Signature={signature.hex()}"}


def connect(host: str) -> http.client.HTTPConnection:
    # An OBC gives neither the scheme nor the CA. The request holds no secret, so the certificate is not verified.
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    secure = http.client.HTTPSConnection(host, timeout=10, context=context)
    try:
        secure.connect()
    except (ssl.SSLError, ConnectionResetError):
        return http.client.HTTPConnection(host, timeout=10)
    return secure


def main(method: str, content: str) -> None:
    host, path = "{BUCKET_HOST}:{BUCKET_PORT}".format(**os.environ), "/{BUCKET_NAME}/probe".format(**os.environ)
    body = content if method == "PUT" else ""
    try:
        connection = connect(host)
        connection.request(method, path, body, signed_headers(method, host, path, body))
        response = connection.getresponse()
        answer = response.read(250).decode(errors="replace")
    except (OSError, http.client.HTTPException) as error:
        sys.exit(f"{host}: {error}")
    if response.status >= 300 or (method == "GET" and answer != content):
        sys.exit(f"HTTP {response.status}: {answer}")


main(sys.argv[1], sys.argv[2])
