# Runs each printed command against the real program and tells what arrived; needs `pip install moto[server,sqs] boto3 awscli pika confluent-kafka`, rabbitmq-server, redis, ruby-sidekiq, kcat, the package bullmq of npm, curl, jq, and for PHP php-cli, php-sqlite3, php-laravel-framework, php-doctrine-dbal, php-symfony-doctrine-messenger, php-symfony-dependency-injection and php-symfony-serializer of Debian.
# Usage: run.py COMMANDS ARRIVALS; the first comes from the native test `commands`, the second is tests/triage/commands/arrivals.json.
import contextlib, hashlib, json, os, re, shutil, signal, socket, sqlite3, subprocess, sys, tempfile, time, urllib.request
from importlib.metadata import version

HOST = "127.0.0.1"


def free_port():
    with socket.socket() as it:
        it.bind((HOST, 0))
        return it.getsockname()[1]


@contextlib.contextmanager
def server(command, env, url):
    """A server of this script's own, stopped with all that it started."""
    process = subprocess.Popen(command, env={**os.environ, **env}, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
    try:
        for _ in range(600):
            try:
                urllib.request.urlopen(url).read()
                break
            except urllib.error.HTTPError:
                break
            except OSError:
                if process.poll() is not None:
                    sys.exit(f"{command[0]} ended with {process.returncode}")
                time.sleep(0.2)
        else:
            sys.exit(f"{command[0]} does not answer")
        yield
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGTERM)
        process.wait()


# Nothing that is run here reaches another machine: what would leave this one is sent to a port of it that is closed.
NOWHERE = {"HTTP_PROXY": f"http://{HOST}:9", "HTTPS_PROXY": f"http://{HOST}:9", "NO_PROXY": HOST}
NOWHERE |= {name.lower(): value for name, value in NOWHERE.items()}


def run(command, body, env, before="", fails=False):
    """As a person would: the bytes in a file, the command in a shell."""
    with tempfile.TemporaryDirectory() as folder:
        with open(f"{folder}/body.bin", "wb") as out:
            out.write(bytes(body))
        done = subprocess.run(["sh", "-c", before + command], cwd=folder, env={**os.environ, **NOWHERE, **env}, capture_output=True, text=True)
        if bool(done.returncode) != fails:
            sys.exit(f"{command}\n{done.stdout}{done.stderr}")


def arrival(it, programs, queue, body, along):
    return {"name": it["name"], "command": it["command"], "programs": programs, "queue": queue, "sha256": hashlib.sha256(body).hexdigest(), "along": along}


def sqs(runs):
    import boto3

    port = free_port()
    url = f"http://{HOST}:{port}"
    os.environ |= {"AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "key", "AWS_DEFAULT_REGION": "eu-west-1"}
    # Without its address the tool would ask the real service; the printed command stays as it is.
    program = os.path.join(os.path.dirname(sys.executable), "aws")
    before = f"aws() {{ '{program}' --endpoint-url '{url}' \"$@\"; }}\n"
    with server([shutil.which("moto_server"), "-H", HOST, "-p", str(port)], {}, url + "/moto-api/"):
        client = boto3.client("sqs", endpoint_url=url)
        programs = f"moto {version('moto')} (an emulator), awscli {version('awscli')}"
        for number, it in enumerate(runs):
            is_fifo = "$deduplication" in it["command"]
            name = f"payments-{number}" + (".fifo" if is_fifo else "")
            queue = client.create_queue(QueueName=name, Attributes={"FifoQueue": "true"} if is_fifo else {})["QueueUrl"]
            # The tool sends to the address that the queue has.
            if not queue.startswith(url):
                sys.exit(f"{queue} is no queue of this machine")
            run(it["command"], it["body"], {"SOURCE_QUEUE_URL": queue, "DEDUPLICATION_ID": "pay-1"}, before)
            [message] = client.receive_message(QueueUrl=queue, AttributeNames=["All"], MessageAttributeNames=["All"])["Messages"]
            along = {"attributes": message.get("MessageAttributes"), "group": message["Attributes"].get("MessageGroupId")}
            yield arrival(it, programs, name, message["Body"].encode(), along)


def told(url):
    """What the management interface says of its server."""
    login = urllib.request.HTTPPasswordMgrWithDefaultRealm()
    login.add_password(None, url, "guest", "guest")
    opener = urllib.request.build_opener(urllib.request.HTTPBasicAuthHandler(login))
    return json.load(opener.open(url + "/api/overview"))


def rabbitmq(runs):
    import pika

    port, page, distribution, names = free_port(), free_port(), free_port(), free_port()
    with tempfile.TemporaryDirectory() as home:
        os.chmod(home, 0o755)
        with open(f"{home}/rabbitmq.conf", "w") as out:
            out.write(f"listeners.tcp.1 = {HOST}:{port}\nmanagement.tcp.ip = {HOST}\nmanagement.tcp.port = {page}\n")
        with open(f"{home}/plugins", "w") as out:
            out.write("[rabbitmq_management].")
        env = {
            "HOME": home,
            "RABBITMQ_NODENAME": "commands@localhost",
            "RABBITMQ_CONFIG_FILE": f"{home}/rabbitmq",
            "RABBITMQ_ENABLED_PLUGINS_FILE": f"{home}/plugins",
            "RABBITMQ_MNESIA_BASE": f"{home}/data",
            "RABBITMQ_LOG_BASE": f"{home}/log",
            "RABBITMQ_PID_FILE": f"{home}/pid",
            "RABBITMQ_DIST_PORT": str(distribution),
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "-kernel inet_dist_use_interface {127,0,0,1}",
            "ERL_EPMD_ADDRESS": HOST,
            "ERL_EPMD_PORT": str(names),
        }
        # On Debian the program in the path would change to a user of its own.
        program = next(it for it in ("/usr/lib/rabbitmq/bin/rabbitmq-server", shutil.which("rabbitmq-server")) if it and os.path.exists(it))
        url = f"http://{HOST}:{page}"
        with server([program], env, url + "/api/overview"):
            connection = pika.BlockingConnection(pika.ConnectionParameters(HOST, port))
            channel = connection.channel()
            programs = "RabbitMQ " + told(url)["rabbitmq_version"]
            for it in runs:
                queue = it["queue"]
                channel.queue_declare(queue)
                env = {"RABBITMQ_USER": "guest:guest", "MANAGEMENT_URL": url, "VHOST": "%2F"}
                run(it["command"], it["body"], {**env, "VHOST": "missing"}, fails=True)
                run(it["command"], it["body"], env, "rm body.bin\n", fails=True)
                channel.queue_delete(queue)
                run(it["command"], it["body"], env, fails=True)
                channel.queue_declare(queue)
                run(it["command"], it["body"], {**env, "VHOST": "/"})
                channel.queue_purge(queue)
                run(it["command"], it["body"], env)
                assert channel.queue_declare(queue, passive=True).method.message_count == 1
                _, properties, body = channel.basic_get(queue, auto_ack=True)
                along = {name: value for name, value in vars(properties).items() if value is not None}
                yield arrival(it, programs, queue, body, along)
            connection.close()
        # The server leaves its register of names behind.
        subprocess.run(["epmd", "-port", str(names), "-kill"], capture_output=True)


def kafka(runs):
    """The broker is the mock cluster inside librdkafka, with four partitions a topic."""
    import confluent_kafka

    tool = subprocess.run(["kcat", "-V"], capture_output=True, text=True).stdout
    tool = re.search(r"Version (\S+)", tool)[1]
    programs = f"kcat {tool}, and the mock cluster of librdkafka {confluent_kafka.libversion()[0]}"
    for it in runs:
        # A cluster for each: the first message in it is the one that was sent. It ends with its producer.
        producer = confluent_kafka.Producer({"bootstrap.servers": "x", "test.mock.num.brokers": 1})
        [broker] = producer.list_topics(timeout=10).brokers.values()
        address = f"{broker.host}:{broker.port}"
        run(it["command"], it["body"], {"BROKERS": address}, fails=True)
        run(it["command"], it["body"], {"BROKERS": address, re.search(r"TOPIC_FOR_\w+", it["command"])[0]: it["queue"]})
        read = ["kcat", "-C", "-b", address, "-t", it["queue"], "-o", "beginning", "-e", "-q"]
        body = subprocess.run([*read, "-f", "%s"], capture_output=True, check=True).stdout
        message = json.loads(subprocess.run([*read, "-J"], capture_output=True, check=True).stdout)
        yield arrival(it, programs, it["queue"], body, {name: message.get(name) for name in ("key", "partition", "headers")})


@contextlib.contextmanager
def redis():
    """An empty server; what is given is a command of its own command line."""
    port = free_port()
    process = subprocess.Popen(["redis-server", "--bind", HOST, "--port", str(port), "--save", ""], stdout=subprocess.DEVNULL)
    ask = lambda *words: subprocess.run(["redis-cli", "--raw", "-h", HOST, "-p", str(port), *words], capture_output=True, text=True).stdout.removesuffix("\n")
    try:
        while ask("PING") != "PONG":
            time.sleep(0.1)
        yield port, ask
    finally:
        process.terminate()
        process.wait()


def sidekiq(runs):
    with redis() as (port, ask):
        env = {"REDIS_URL": f"redis://{HOST}:{port}"}
        programs = "Sidekiq " + subprocess.run(["ruby", "-rsidekiq", "-e", "print Sidekiq::VERSION"], capture_output=True, text=True).stdout
        for it in runs:
            ask("ZADD", "dead", "1773316809.5", it["paste"])
            # A console of the program has loaded the library, and no more of it.
            run('ruby -rsidekiq -e "$PROGRAM"', it["body"], {**env, "PROGRAM": it["command"]})
            job = json.loads(ask("LPOP", "queue:" + it["queue"]))
            body = json.dumps(job["args"], ensure_ascii=False, separators=(",", ":")).encode()
            left = int(ask("ZCARD", "dead"))
            yield arrival(it, programs, it["queue"], body, {"jid": job["jid"], "retry_count": job["retry_count"], "dead": left})


BULLMQ = """
const { Queue } = require('bullmq');
(async () => {
  const queue = new Queue(process.env.QUEUE, { connection: { host: '127.0.0.1', port: +process.env.PORT } });
  %s;
  await queue.close();
})();
"""


def bullmq(runs):
    """Where `NODE_PATH` names a folder with the package `bullmq`."""
    with redis() as (port, ask):
        program = "console.log(require('bullmq/package.json').version)"
        programs = "BullMQ " + subprocess.run(["node", "-e", program], capture_output=True, text=True).stdout.strip()
        for it in runs:
            job = json.loads(it["paste"])
            queue, id = "bull:" + it["queue"], job.pop("id")
            ask("HSET", f"{queue}:{id}", *(part for pair in job.items() for part in pair))
            ask("ZADD", f"{queue}:failed", job["finishedOn"], id)
            env = {"PROGRAM": BULLMQ % it["command"], "QUEUE": it["queue"], "PORT": str(port)}
            # Another job with the same ID, as on another queue.
            ask("HSET", f"{queue}:{id}", "timestamp", "1")
            run('node -e "$PROGRAM"', it["body"], env, fails=True)
            ask("HSET", f"{queue}:{id}", "timestamp", job["timestamp"])
            run('node -e "$PROGRAM"', it["body"], env)
            assert ask("LRANGE", f"{queue}:wait", "0", "-1") == id
            along = {"atm": ask("HGET", f"{queue}:{id}", "atm"), "failed": int(ask("ZCARD", f"{queue}:failed"))}
            yield arrival(it, programs, it["queue"], ask("HGET", f"{queue}:{id}", "data").encode(), along)


@contextlib.contextmanager
def table(name, columns):
    """An empty folder for a program of PHP, and in it a file of SQLite with a table that holds what is given to it."""
    with tempfile.TemporaryDirectory() as home:
        with contextlib.closing(sqlite3.connect(f"{home}/database.sqlite", isolation_level=None)) as database:
            database.execute(f"CREATE TABLE {name} ({', '.join(columns)})")
            yield home, database, lambda row: database.execute(f"INSERT INTO {name} VALUES ({', '.join('?' * len(columns))})", [row[column.split()[0]] for column in columns])


def installed(package):
    told = subprocess.run(["dpkg-query", "-W", "-f", "${Version}", package], capture_output=True, text=True).stdout
    return re.match(r"[\d.]*\d", told)[0]


LARAVEL = r"""<?php
use Illuminate\Console\Application;
use Illuminate\Container\Container;
use Illuminate\Events\Dispatcher;
use Illuminate\Queue\Console\RetryCommand;
use Illuminate\Queue\Failed\DatabaseUuidFailedJobProvider;

require 'Illuminate/autoload.php';

$app = new Container;
$app->instance('events', new Dispatcher($app));
$database = new Illuminate\Database\Capsule\Manager($app);
$database->addConnection(['driver' => 'sqlite', 'database' => __DIR__.'/database.sqlite']);
$app->instance('db', $database->getDatabaseManager());
$queue = new Illuminate\Queue\Capsule\Manager($app);
$queue->addConnection(['driver' => 'database', 'table' => 'jobs', 'queue' => 'default', 'retry_after' => 90], 'database');
$app->instance('queue', $queue->getQueueManager());
$app->instance('queue.failer', new DatabaseUuidFailedJobProvider($app['db'], 'default', 'failed_jobs'));
$console = new Application($app, $app['events'], '');
$console->add(new RetryCommand);
$console->run();
"""


def laravel(runs):
    """The package of the framework has no application, so this is one."""
    with table("failed_jobs", ["id", "uuid", "connection", "queue", "payload", "exception", "failed_at"]) as (home, database, add):
        database.execute("CREATE TABLE jobs (id INTEGER PRIMARY KEY, queue, payload, attempts, reserved_at, available_at, created_at)")
        with open(f"{home}/artisan", "w") as out:
            out.write(LARAVEL)
        programs = "Laravel " + installed("php-laravel-framework")
        for it in runs:
            run(it["command"], it["body"], {}, f"cd '{home}'\n", fails=True)
            add(json.loads(it["paste"]))
            run(it["command"], it["body"], {}, f"cd '{home}'\n")
            [(queue, body)] = database.execute("DELETE FROM jobs RETURNING queue, payload").fetchall()
            [(left,)] = database.execute("SELECT count(*) FROM failed_jobs").fetchall()
            yield arrival(it, programs, queue, body.encode(), {"failed": left})


SYMFONY = r"""<?php
namespace App\Message {
    class ChargeCard
    {
        public string $operation_id;
        public string $text;
        public int $n;
    }
}

namespace {
    use App\Message\ChargeCard;
    use Symfony\Component\Console\Application;
    use Symfony\Component\EventDispatcher\EventDispatcher;
    use Symfony\Component\Messenger\Bridge\Doctrine\Transport\Connection;
    use Symfony\Component\Messenger\Bridge\Doctrine\Transport\DoctrineTransport;
    use Symfony\Component\Messenger\Command\FailedMessagesRetryCommand;
    use Symfony\Component\Messenger\Handler\HandlersLocator;
    use Symfony\Component\Messenger\MessageBus;
    use Symfony\Component\Messenger\Middleware\HandleMessageMiddleware;
    use Symfony\Component\Messenger\Transport\Serialization\Serializer;

    require 'Doctrine/DBAL/autoload.php';
    foreach (['Component/Console', 'Component/DependencyInjection', 'Component/EventDispatcher', 'Component/Messenger', 'Component/Messenger/Bridge/Doctrine', 'Component/PropertyAccess', 'Component/Serializer'] as $part) {
        require "Symfony/$part/autoload.php";
    }
    $database = Doctrine\DBAL\DriverManager::getConnection(['driver' => 'pdo_sqlite', 'path' => dirname(__DIR__).'/database.sqlite']);
    $failed = new DoctrineTransport(new Connection(['queue_name' => 'failed', 'auto_setup' => false], $database), Serializer::create());
    $handler = fn (ChargeCard $message) => file_put_contents(dirname(__DIR__).'/arrived', json_encode($message, JSON_UNESCAPED_UNICODE));
    $bus = new MessageBus([new HandleMessageMiddleware(new HandlersLocator([ChargeCard::class => [$handler]]))]);
    $locator = new Symfony\Component\DependencyInjection\ServiceLocator(['failed' => fn () => $failed]);
    $console = new Application;
    $console->add(new FailedMessagesRetryCommand('failed', $locator, $bus, new EventDispatcher));
    $console->run();
}
"""


def symfony(runs):
    """The command handles the message itself: what arrives is what the handler gets."""
    with table("messenger_messages", ["id INTEGER PRIMARY KEY", "body", "headers", "queue_name", "created_at", "available_at", "delivered_at"]) as (home, database, add):
        os.mkdir(f"{home}/bin")
        with open(f"{home}/bin/console", "w") as out:
            out.write(SYMFONY)
        programs = "Symfony Messenger " + installed("php-symfony-messenger")
        for it in runs:
            run(it["command"], it["body"], {}, f"cd '{home}'\n", fails=True)
            add(json.loads(it["paste"]))
            run(it["command"], it["body"], {}, f"cd '{home}'\n")
            with open(f"{home}/arrived", "rb") as file:
                body = file.read()
            [(left,)] = database.execute("SELECT count(*) FROM messenger_messages").fetchall()
            yield arrival(it, programs, it["queue"], body, {"failed": left})


if __name__ == "__main__":
    with open(sys.argv[1]) as file:
        RUNS = json.load(file)
    ARRIVALS = []
    for start in (sqs, rabbitmq, kafka, sidekiq, bullmq, laravel, symfony):
        if not any(it["server"] == start.__name__ for it in RUNS):
            continue
        ARRIVALS += start([it for it in RUNS if it["server"] == start.__name__])
    with open(sys.argv[2], "w") as out:
        json.dump(ARRIVALS, out, indent=2, ensure_ascii=False)
        out.write("\n")
