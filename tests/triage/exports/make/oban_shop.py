# Jobs of Oban that were discarded, as rows of its table; needs PostgreSQL with psql, Python 3.12 and `pip install oban`.
import asyncio, json, os, subprocess, sys
from importlib.metadata import version

from oban import Oban, worker
from oban.schema import install_sql, uninstall_sql

OUT = sys.argv[1]
DSN = os.environ["POSTGRES_DSN"]
ENTRIES = []


@worker(queue="billing", max_attempts=2)
class Invoice:
    async def process(self, job):
        raise ConnectionError('tcp recv: closed "early"')

    def backoff(self, job):
        return 1


def psql(command):
    return subprocess.run(["psql", DSN, "-At", "-c", command], check=True, capture_output=True).stdout


def keep(file, command, holds):
    with open(f"{OUT}/{file}", "wb") as out:
        out.write(psql(command))
    postgres = psql("show server_version").decode().split()[0]
    why = "the database keeps the arguments as data: names in its own order, no white space of the producer"
    ENTRIES.append(
        {
            "file": file,
            "server": f"Oban {version('oban')} (Python) on PostgreSQL {postgres}",
            "tool": f'psql -At -c "{command}"',
            "bodies": [{"sha256": None, "length": None, "why": why}],
            "holds": holds,
        }
    )


async def discarded(count):
    asked = f"select 1 from oban_jobs where state = 'discarded' and attempt = {count}"
    while not psql(asked):
        await asyncio.sleep(0.2)


async def main():
    pool = await Oban.create_pool(DSN)
    async with pool.connection() as connection:
        await connection.execute(uninstall_sql())
        await connection.execute(install_sql())
    async with Oban(pool=pool, queues={"billing": 1}) as oban:
        job = await Invoice.enqueue({"zeta": 9007199254740993, "operation_id": "inv-900", "total": "12.00"})
        await discarded(2)
        holds = {
            "/records/0/format": "oban",
            "/records/0/operations/0/value": "inv-900",
            "/records/0/broker_id/value": str(job.id),
            "/records/0/clocks/created/micros_since_epoch": round(job.inserted_at.timestamp() * 1_000_000),
            "/records/0/body/body/loss": "kept_as_data",
            "/records/0/attempts/0/value": 2,
            "/records/0/failure/class/value": "ConnectionError",
            "/records/0/failure/message/value": 'tcp recv: closed "early"',
            "/records/0/source/0/value": "billing",
            "/records/0/redrives/known": None,
            "/records/1": None,
        }
        keep("oban-discarded.json", "select row_to_json(oban_jobs) from oban_jobs", holds)
        await oban.retry_job(job.id)
        await discarded(3)
        again = {**holds, "/records/0/attempts/0/value": 3}
        keep("oban-retried.json", "select json_agg(oban_jobs) from oban_jobs", again)
    await pool.close()
    with open(f"{OUT}/oban.index.json", "w") as out:
        json.dump(ENTRIES, out, indent=2)


asyncio.run(main())
