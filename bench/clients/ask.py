"""Asks each URL once a second, with a Session of requests or with a new curl. bench/src/clients/programs.ts explains the arguments and the output."""
import os
import subprocess
import sys
import threading
import time

import requests


def with_session(session, url):
    response = session.get(url, timeout=3)
    response.raise_for_status()
    return response.text


def with_curl(_, url):
    return subprocess.check_output(["curl", "-sf", "-m3", "--cacert", os.environ["SSL_CERT_FILE"], url], text=True)


def ask(get, url, from_ms, _):
    session = requests.Session()
    time.sleep(max(0, int(from_ms) / 1000 - time.time()))
    while True:
        began = time.time()
        try:
            site = get(session, url)
        except (requests.RequestException, subprocess.CalledProcessError):
            site = "-"
        # The timeout of requests counts for each address and each read.
        if time.time() > began + 3:
            site = "-"
        time.sleep(max(0, began + 1 - time.time()))
        sys.stdout.write(f"{url} {began * 1000:.0f} {time.time() * 1000:.0f} {site}\n")


for argument in sys.argv[2:]:
    threading.Thread(target=ask, args=(with_curl if sys.argv[1] == "curl" else with_session, *argument.split(","))).start()
