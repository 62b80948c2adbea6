"""Prints the errors that kazoo gets from a full store, from reconfig, and without a login."""
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import ZookeeperError

PATIENCE = 40


def connect(**options):
    client = KazooClient(sys.argv[1], timeout=PATIENCE, **options)
    client.start(PATIENCE)
    return client


def print_first_error(results):
    try:
        for result in results:
            result.get(timeout=PATIENCE)
    except ZookeeperError as error:
        print(type(error).__name__)


user = connect(sasl_options={"mechanism": "DIGEST-MD5", "username": "tourist", "password": "open sesame"})
print_first_error(user.create_async(f"/full{number}", bytes(200_000)) for number in range(100))
print_first_error([user.reconfig_async(None, "1", None, -1)])
print("deleted:", user.delete("/full0"))
print_first_error([connect().exists_async("/")])
