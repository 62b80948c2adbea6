"""A tour with kazoo. usage: kazoo_tour.py CONNECTION_STRING [options of unittest]

The server must know the SASL user "tourist" with the password "open sesame".
"""
import queue
import sys
import threading
import time
import unittest

from kazoo import exceptions
from kazoo.client import KazooClient
from kazoo.recipe.cache import TreeCache
from kazoo.security import OPEN_ACL_UNSAFE, make_acl, make_digest_acl

HOSTS = sys.argv.pop(1)
LIMIT_SECONDS = 120


def wait_until(holds):
    deadline = time.monotonic() + LIMIT_SECONDS
    while not holds():
        if time.monotonic() > deadline:
            raise TimeoutError("the condition never held")
        time.sleep(0.02)


def take(items):
    return items.get(timeout=LIMIT_SECONDS)


def in_background(function, *arguments):
    thread = threading.Thread(target=function, args=arguments, daemon=True)
    thread.start()
    return thread


def sasl(password):
    return {"mechanism": "DIGEST-MD5", "username": "tourist", "password": password,
            "service": "zookeeper", "principal": "zk-sasl-md5"}


class Tour(unittest.TestCase):
    def setUp(self):
        self.zk = self.connect()
        self.zk.ensure_path("/")

    def client(self, **options):
        """Each test has a chroot of its own."""
        client = KazooClient(f"{HOSTS}/{self.id()}", timeout=40, **options)
        self.addCleanup(client.close)
        self.addCleanup(client.stop)
        return client

    def connect(self, **options):
        client = self.client(**options)
        client.start(LIMIT_SECONDS)
        return client

    def test_znodes(self):
        path, created = self.zk.create("/größe", b"\x00\xff", include_data=True)
        self.assertEqual((path, created.dataLength), ("/größe", 2))
        self.assertEqual(self.zk.get(path), (b"\x00\xff", created))
        changed = self.zk.set(path, b"x" * 1_000_000, version=0)
        self.assertEqual((changed.version, changed.czxid), (1, created.czxid))
        self.assertGreater(changed.mzxid, created.mzxid)
        self.assertEqual(self.zk.get(path)[0], b"x" * 1_000_000)
        self.zk.set(path, None)
        self.assertIsNone(self.zk.get(path)[0])
        self.assertEqual(self.zk.create("/a/b/n-", sequence=True, makepath=True), "/a/b/n-0000000000")
        children, parent = self.zk.get_children("/a/b", include_data=True)
        self.assertEqual((children, parent.numChildren), (["n-0000000000"], 1))
        self.zk.sync("/")
        self.zk.delete("/a", recursive=True)
        self.assertIsNone(self.zk.exists("/a"))

    def test_errors(self):
        self.zk.create("/a/b", ephemeral=True, makepath=True)
        self.assertRaises(exceptions.NodeExistsError, self.zk.create, "/a")
        self.assertRaises(exceptions.NoNodeError, self.zk.get, "/missing")
        self.assertRaises(exceptions.BadVersionError, self.zk.set, "/a", b"", 7)
        self.assertRaises(exceptions.NotEmptyError, self.zk.delete, "/a")
        self.assertRaises(exceptions.NoChildrenForEphemeralsError, self.zk.create, "/a/b/c")

    def test_pipelined_calls_keep_their_order(self):
        self.zk.create("/a")
        calls = [(self.zk.set_async("/a", b"%d" % i, i), self.zk.get_async("/a")) for i in range(50)]
        answers = [(write.get().version, read.get()[0]) for write, read in calls]
        self.assertEqual(answers, [(i + 1, b"%d" % i) for i in range(50)])

    def test_transactions(self):
        with self.zk.transaction() as setup:
            setup.create("/a", b"1")
            setup.create("/b")
        failing = self.zk.transaction()
        failing.set_data("/a", b"2")
        failing.check("/b", 7)
        failing.delete("/b")
        self.assertEqual([type(result) for result in failing.commit()],
                         [exceptions.RolledBackError, exceptions.BadVersionError, exceptions.RuntimeInconsistency])
        self.assertEqual(self.zk.get("/a")[0], b"1")

        passing = self.zk.transaction()
        passing.check("/a", 0)
        passing.set_data("/a", b"2")
        passing.delete("/b")
        passing.create("/c")
        checked, stat, deleted, created = passing.commit()
        self.assertEqual((checked, stat.version, deleted, created), (True, 1, True, "/c"))
        self.assertEqual(self.zk.exists("/c").czxid, stat.mzxid)

    def test_one_time_watches(self):
        events, other = queue.Queue(), self.connect()
        self.zk.exists("/a", watch=events.put)
        other.create("/a")
        self.assertEqual(take(events), ("CREATED", "CONNECTED", "/a"))
        self.zk.get("/a", watch=events.put)
        self.zk.get_children("/a", watch=events.put)
        other.set("/a", b"1")
        other.set("/a", b"2")
        other.create("/a/b", ephemeral=True)
        self.assertEqual([take(events).type, take(events).type], ["CHANGED", "CHILD"])
        self.zk.exists("/a/b", watch=events.put)
        other.stop()
        self.assertEqual(take(events), ("DELETED", "CONNECTED", "/a/b"))

    def test_watch_recipes(self):
        values, children, other = queue.Queue(), queue.Queue(), self.connect()
        other.create("/a", b"0")
        self.zk.DataWatch("/a", lambda data, _: values.put(data))
        self.zk.ChildrenWatch("/a", children.put)
        self.assertEqual((take(values), take(children)), (b"0", []))
        cache = TreeCache(self.zk, "/a")
        cache.start()
        self.addCleanup(cache.close)
        for value in (b"1", b"2"):
            other.set("/a", value)
            self.assertEqual(take(values), value)
        other.create("/a/b/c", b"deep", makepath=True)
        self.assertEqual(take(children), ["b"])
        wait_until(lambda: cache.get_data("/a/b/c"))
        self.assertEqual(cache.get_data("/a/b/c").data, b"deep")

    def test_a_lock_passes_on_when_its_session_ends(self):
        holder = self.connect()
        self.assertTrue(holder.Lock("/lock", "first").acquire())
        lock = self.zk.Lock("/lock", "second")
        self.assertFalse(lock.acquire(blocking=False))
        acquired = queue.Queue()
        in_background(lambda: acquired.put(lock.acquire()))
        wait_until(lambda: holder.Lock("/lock").contenders() == ["first", "second"])
        self.assertTrue(acquired.empty())
        holder.stop()
        self.assertTrue(take(acquired))

    def test_a_lock_protects_a_sum(self):
        def add(client):
            for _ in range(10):
                with client.Lock("/lock"):
                    client.set("/sum", b"%d" % (int(client.get("/sum")[0]) + 1))

        self.zk.create("/sum", b"0")
        for thread in [in_background(add, self.connect()) for _ in range(3)]:
            thread.join(LIMIT_SECONDS)
        self.assertEqual(self.zk.get("/sum")[0], b"30")

    def test_election(self):
        leaders, resignations = queue.Queue(), queue.Queue()

        def lead(name):
            leaders.put(name)
            take(resignations)

        names, threads = ["a", "b", "c"], []
        for name in names:
            threads.append(in_background(self.connect().Election("/election", name).run, lead, name))
            wait_until(lambda: name in self.zk.Election("/election").contenders())
        for name, thread in zip(names, threads):
            self.assertEqual(take(leaders), name)
            self.assertTrue(leaders.empty())
            resignations.put(name)
            thread.join(LIMIT_SECONDS)
        self.assertEqual(self.zk.Election("/election").contenders(), [])

    def test_counter_and_queue(self):
        counter = self.zk.Counter("/counter")
        counter += 5
        counter -= 2
        self.assertEqual(self.connect().Counter("/counter").value, 3)
        jobs = self.zk.LockingQueue("/queue")
        jobs.put_all([b"later", b"last"])
        jobs.put(b"urgent", priority=1)
        for expected in (b"urgent", b"later", b"last"):
            self.assertEqual(jobs.get(LIMIT_SECONDS), expected)
            self.assertTrue(jobs.consume())

    def test_children_whose_names_exceed_a_frame(self):
        names = ["%04d%s" % (number, "x" * 4000) for number in range(300)]
        self.zk.create("/wide")
        for result in [self.zk.create_async("/wide/" + name) for name in names]:
            result.get(LIMIT_SECONDS)
        self.assertEqual(self.zk.get_children("/wide"), names)
        self.zk.delete("/wide", recursive=True)
        self.assertIsNone(self.zk.exists("/wide"))

    def test_digest(self):
        owner = self.connect(auth_data=[("digest", "ada:secret")])
        acl = [make_digest_acl("ada", "secret", all=True)]
        owner.create("/private", b"mine", acl=acl)
        self.assertEqual(owner.get_acls("/private")[0], acl)
        self.zk.add_auth("digest", "ada:wrong")
        self.assertRaises(exceptions.NoAuthError, self.zk.get, "/private")
        self.zk.add_auth("digest", "ada:secret")
        self.assertEqual(self.zk.get("/private")[0], b"mine")
        self.assertEqual(self.zk.set_acls("/private", OPEN_ACL_UNSAFE, version=0).aversion, 1)

    def test_sasl(self):
        owner = self.connect(sasl_options=sasl("open sesame"))
        owner.create("/private", b"mine", acl=[make_acl("auth", "", all=True)])
        self.assertEqual(owner.get_acls("/private")[0], [make_acl("sasl", "tourist", all=True)])
        self.assertRaises(exceptions.NoAuthError, self.zk.get, "/private")

        stranger, states = self.client(sasl_options=sasl("wrong")), []
        stranger.add_listener(lambda _: states.append(stranger.client_state))
        stranger.start_async()
        wait_until(lambda: "AUTH_FAILED" in states)

    def test_four_letter_words(self):
        self.assertEqual(self.zk.command(b"ruok"), "imok")
        self.assertEqual(self.zk.server_version()[:2], (3, 9))


if __name__ == "__main__":
    unittest.main(warnings="ignore")
