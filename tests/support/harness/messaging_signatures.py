"""The messaging services' signatures, for messaging_server.py."""
import base64
import hashlib
import hmac
import time
from urllib.parse import quote


def mac(key, text):
    return hmac.digest(key if isinstance(key, bytes) else key.encode(),
                       text if isinstance(text, bytes) else text.encode(), "sha256")


def b64(data):
    return base64.b64encode(data).decode()


def sign_dingtalk(secret, timestamp):
    return b64(mac(secret, f"{timestamp}\n{secret}"))


def sign_feishu(secret, timestamp):
    return b64(mac(f"{timestamp}\n{secret}", ""))


def sign_webhook(secret, message_id, timestamp, body):
    key = base64.b64decode(secret.removeprefix("whsec_"))
    return "v1," + b64(mac(key, f"{message_id}.{timestamp}.".encode() + body))


def canonical_hash(query, headers, body):
    names = sorted(headers)
    parts = ["POST", "/",
             "&".join(f"{quote(k, safe='')}={quote(v, safe='')}" for k, v in sorted(query.items())),
             "".join(f"{name}:{headers[name]}\n" for name in names), ";".join(names),
             hashlib.sha256(body).hexdigest()]
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()


def sign_aliyun(secret, query, headers, body):
    return mac(secret, "ACS3-HMAC-SHA256\n" + canonical_hash(query, headers, body)).hex()


def tencent_scope(service, timestamp):
    return time.strftime("%Y-%m-%d", time.gmtime(int(timestamp))) + f"/{service}/tc3_request"


def sign_tencent(secret, service, timestamp, headers, body):
    scope = tencent_scope(service, timestamp)
    key = "TC3" + secret
    for part in scope.split("/"):
        key = mac(key, part)
    digest = canonical_hash({}, headers, body)
    return mac(key, f"TC3-HMAC-SHA256\n{timestamp}\n{scope}\n{digest}").hex()


def check_examples():
    """Checks the signing functions against known signatures. Those for DingTalk and Feishu were
    computed by the providers' documented rules, and the others are the providers' published
    examples."""
    assert (sign_dingtalk("this is secret", 1599360473000)
            == "hXZTWifRGHclNuZSKxoXc//sh51SWfVfRIhcdeKs63I=")
    assert sign_feishu("demo", 1599360473) == "l1N0gAcBjdwBvGm1xMjOF0XSyaLRpR7tuO5dHfhAYc8="
    assert (sign_webhook("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "msg_p5jXN8AQM9LWM0D4loKWxJek",
                         1614265330, b'{"test": 2432232314}')
            == "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=")
    assert sign_aliyun(
        "YourAccessKeySecret",
        {"RegionId": "cn-shanghai",
         "ImageId": "win2019_1809_x64_dtc_zh-cn_40G_alibase_20230811.vhd"},
        {"host": "ecs.cn-shanghai.aliyuncs.com", "x-acs-action": "RunInstances",
         "x-acs-content-sha256": hashlib.sha256(b"").hexdigest(),
         "x-acs-date": "2023-10-26T10:22:32Z",
         "x-acs-signature-nonce": "3156853299f313e23d1673dc12e1703d",
         "x-acs-version": "2014-05-26"},
        b"") == "06563a9e1b43f5dfe96b81484da74bceab24a1d853912eee15083a6f0f3283c0"
    assert sign_tencent(
        "Gu5t9xGARNpq86cd98joQYCN3*******", "cvm", 1551113065,
        {"content-type": "application/json; charset=utf-8", "host": "cvm.tencentcloudapi.com"},
        rb'{"Limit": 1, "Filters": [{"Values": ["\u672a\u547d\u540d"], "Name": "instance-name"}]}',
    ) == "2230eefd229f582d8b1b891af7107b91597240707d778ab3738f756258d7652c"
