# Exports an SQS or RabbitMQ dead-letter queue, executes a DLQ Lab redrive plan, and archives what is held.
#
# /// script
# requires-python = ">=3.11"
# dependencies = ["boto3>=1.35,<2", "pika>=1.5.2,<2"]
# ///
"""Run `uv run redrive.py --help`, or install the dependencies above and use `python`.

This file is the same in every plan. Each section starts with `# ----`. `Redrive.redrive` has the
order of steps that makes a crash safe: check, record the intent, send, record the result, delete.
"""

from __future__ import annotations

import argparse
import base64
import hashlib
import io
import json
import math
import os
import re
import signal
import struct
import sys
import time
import urllib.request
import warnings
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from http.client import HTTPException
from pathlib import Path
from typing import Any, BinaryIO, Literal, Protocol, TypeVar
from urllib.error import HTTPError
from urllib.parse import quote, unquote, urlsplit

# ---- text: Every sentence, in English and Thai.

TEXT: dict[str, tuple[str, str]] = {
    # Progress, results and errors
    "ledger": ("Ledger: {path}", "ไฟล์ ledger: {path}"),
    "progress": (
        "[{done}/{total}] message {number} ({operation}) {outcome}: {text}",
        "[{done}/{total}] ข้อความที่ {number} ({operation}) {outcome}: {text}",
    ),
    "sent": ("to {queue}", "ส่งไปยัง {queue} แล้ว"),
    "would_send": ("to {queue}", "จะส่งไปยัง {queue}"),
    "summary": (
        "Sent: {sent}. Sent earlier: {earlier}. Held: {held}. Remaining: {remaining}.",
        "ส่งแล้ว: {sent} ส่งไปก่อนหน้านี้: {earlier} พักไว้: {held} คงเหลือ: {remaining}",
    ),
    "dry_run": (
        "Would send: {sent}. Sent earlier: {earlier}. Held: {held}. Remaining: {remaining}. This dry run received "
        "and sent nothing. Add --execute to redrive.",
        "จะส่ง: {sent} ส่งไปก่อนหน้านี้: {earlier} พักไว้: {held} คงเหลือ: {remaining} นี่คือ dry run จึงไม่ได้รับหรือส่งข้อความใด เพิ่ม "
        "--execute เพื่อ redrive จริง",
    ),
    "expired": (
        "The plan's deadline has passed. Export and triage the queue again.",
        "เลยกำหนดเวลาของแผนแล้ว ให้ export และคัดแยกข้อความใหม่",
    ),
    "body_changed": (
        "The live body differs from the plan. Export and triage the queue again.",
        "body ในคิวไม่ตรงกับแผน ให้ export และคัดแยกข้อความใหม่",
    ),
    "ambiguous": (
        "Several messages in the DLQ could be this one. Export with this script and triage again.",
        "มีหลายข้อความใน DLQ ที่อาจเป็นข้อความนี้ ให้ export ด้วยสคริปต์นี้แล้วคัดแยกใหม่",
    ),
    "duplicate": (
        "Another copy of this operation was redriven to the same queue. This copy was not sent; archive it.",
        "สำเนาอื่นของ operation นี้ถูก redrive ไปยังคิวเดียวกันแล้ว สำเนานี้จึงไม่ถูกส่ง ให้ archive ข้อความนี้",
    ),
    "not_found": (
        "Not received: it is gone, in flight, or behind a held FIFO message. Check --queue. After a crash on SQS, "
        "wait for the visibility timeout and run again.",
        "ไม่พบข้อความ อาจถูกลบแล้ว อยู่ในสถานะ in flight หรือติดอยู่หลังข้อความ FIFO ที่พักไว้ ให้ตรวจ --queue หากเพิ่ง crash บน SQS "
        "ให้รอจนพ้น visibility timeout แล้วรันอีกครั้ง",
    ),
    "blocked": (
        "It is behind held message {blocker} in its FIFO group.",
        "ติดอยู่หลังข้อความ {blocker} ที่พักไว้ใน FIFO group เดียวกัน",
    ),
    "blocks_group": (
        "Held message {blocker} blocks FIFO group {group}. Redrive it, or remove it with: redrive.py archive PLAN "
        "--message {number} --who NAME --reason TEXT --execute. Then run the plan again.",
        "ข้อความ {blocker} ที่พักไว้ขวาง FIFO group {group} ให้ redrive หรือนำออกด้วย redrive.py archive PLAN --message "
        "{number} --who NAME --reason TEXT --execute แล้วรันแผนอีกครั้ง",
    ),
    "send_failed": (
        "Not sent ({detail}). It stays in the DLQ. Fix the cause and run again.",
        "ส่งไม่สำเร็จ ({detail}) ข้อความยังอยู่ใน DLQ ให้แก้สาเหตุแล้วรันอีกครั้ง",
    ),
    "unconfirmed": (
        "The send was not confirmed ({detail}), so the run stops here.",
        "การส่งไม่ได้รับการยืนยัน ({detail}) จึงหยุดการทำงาน",
    ),
    "unknown_effect": (
        "An earlier send has no recorded result. Use redrive.py resolve first; a dry run of the plan shows how.",
        "การส่งครั้งก่อนไม่มีผลบันทึกไว้ ให้ใช้ redrive.py resolve ก่อน ดูวิธีได้จาก dry run ของแผน",
    ),
    "unresolved": (
        "Operation {operation} may have been sent to {queue} at {at}. Check that queue and the consumer's log, then "
        "run: redrive.py resolve OPERATION --sent (or --not-sent) --who NAME, with the same queue options.",
        "operation {operation} อาจถูกส่งไปยัง {queue} แล้วเมื่อ {at} ให้ตรวจคิวนั้นและ log ของ consumer แล้วรัน redrive.py "
        "resolve OPERATION --sent (หรือ --not-sent) --who NAME พร้อมตัวเลือกคิวชุดเดิม",
    ),
    "resolved_sent": (
        "Recorded {operation} as sent. Run the plan again to delete it from the DLQ.",
        "บันทึกว่า {operation} ส่งแล้ว รันแผนอีกครั้งเพื่อลบออกจาก DLQ",
    ),
    "resolved_not_sent": (
        "Recorded {operation} as not sent. Run the plan again to send it.",
        "บันทึกว่า {operation} ยังไม่ได้ส่ง รันแผนอีกครั้งเพื่อส่ง",
    ),
    "nothing_to_resolve": (
        "Operation {operation} has no unresolved send. A dry run lists those that do.",
        "operation {operation} ไม่มีการส่งที่รอยืนยันผล ใช้ dry run เพื่อดูรายการที่รออยู่",
    ),
    "cleaned_up": (
        "Deleted {operation} from the DLQ. An earlier run sent it.",
        "ลบ {operation} ออกจาก DLQ แล้ว ข้อความนี้ถูกส่งในการรันครั้งก่อน",
    ),
    "left_behind": (
        "Operation {operation} was sent, but its copy in the DLQ could be a later arrival, so it was not deleted. "
        "Export and triage again, then archive it.",
        "operation {operation} ส่งแล้ว แต่สำเนาใน DLQ อาจเป็นข้อความที่มาถึงภายหลัง จึงไม่ได้ลบ ให้ export และคัดแยกใหม่ แล้ว archive",
    ),
    "delete_pending": (
        "Operation {operation} was sent or archived but may still be in the DLQ, in flight. Run again after the "
        "visibility timeout to delete it.",
        "operation {operation} ถูกส่งหรือ archive แล้ว แต่อาจยัง in flight อยู่ใน DLQ ให้รันอีกครั้งหลังพ้น visibility timeout เพื่อลบ",
    ),
    "delete_failed": (
        "Operation {operation} was sent or archived but not deleted from the DLQ ({detail}). Run again to delete it; "
        "it will not be resent.",
        "operation {operation} ถูกส่งหรือ archive แล้ว แต่ลบออกจาก DLQ ไม่สำเร็จ ({detail}) รันอีกครั้งเพื่อลบ โดยจะไม่ส่งซ้ำ",
    ),
    "exporting": ("Received {count} of about {depth} messages.", "รับแล้ว {count} จากประมาณ {depth} ข้อความ"),
    "exported": ("Messages exported: {count}. They stay in the queue.", "export แล้ว {count} ข้อความ ทุกข้อความยังอยู่ในคิว"),
    "incomplete": (
        "Only {count} of about {depth} messages were available.",
        "รับได้เพียง {count} จากประมาณ {depth} ข้อความ",
    ),
    "incomplete_in_flight": (
        "Stop other consumers, wait for the messages that they hold, then export again.",
        "ให้หยุด consumer อื่น รอให้ข้อความที่ถืออยู่กลับเข้าคิว แล้ว export อีกครั้ง",
    ),
    "incomplete_fifo": (
        "A FIFO queue returns at most 10 messages per group. Redrive or archive these, then export again.",
        "คิว FIFO อ่านได้ไม่เกิน 10 ข้อความต่อ group ให้ redrive หรือ archive ชุดนี้ก่อนแล้ว export อีกครั้ง",
    ),
    "output_exists": ("{path} already exists. Choose another --output.", "มีไฟล์ {path} อยู่แล้ว ให้ระบุ --output เป็นชื่ออื่น"),
    "bad_plan": (
        "Cannot read {path} as a plan of version 1 or 2 ({detail}). Create it with dlq-lab triage --plan, and use "
        "the redrive.py in that folder.",
        "อ่าน {path} เป็นแผนเวอร์ชัน 1 หรือ 2 ไม่ได้ ({detail}) ให้สร้างด้วย dlq-lab triage --plan แล้วใช้ redrive.py ในโฟลเดอร์นั้น",
    ),
    "bad_ledger": (
        "Cannot read line {line} of {path} as this queue's version 1 ledger ({detail}). Restore the line, or use the "
        "redrive.py that wrote it. Deleting the ledger would allow second sends.",
        "อ่านบรรทัด {line} ของ {path} เป็น ledger เวอร์ชัน 1 ของคิวนี้ไม่ได้ ({detail}) ให้กู้คืนบรรทัดนั้น หรือใช้ redrive.py "
        "รุ่นที่เขียนไฟล์นี้ การลบ ledger อาจทำให้ส่งซ้ำ",
    ),
    "locked": (
        "Another redrive.py is using {queue}. Wait for it to finish.",
        "มี redrive.py อีก process กำลังใช้ {queue} ให้รอจนเสร็จก่อน",
    ),
    "shared_ledger": (
        "This ledger was created for {recorded}, and this broker is {cluster}. Its entries still apply. If these are "
        "separate clusters, give each its own --state-dir.",
        "ledger นี้สร้างไว้สำหรับ {recorded} แต่ broker นี้คือ {cluster} รายการเดิมยังมีผล หากเป็นคนละ cluster ให้แยก --state-dir",
    ),
    "unsupported": (
        "Planned messages that cannot be sent through this broker: {count}. For RabbitMQ, pass --amqp-url and "
        "--management-url. For other systems, use the commands in the plan.",
        "มี {count} ข้อความในแผนที่ส่งผ่าน broker นี้ไม่ได้ สำหรับ RabbitMQ ให้ระบุ --amqp-url และ --management-url "
        "ส่วนระบบอื่นให้ใช้คำสั่งในแผน",
    ),
    "no_source": (
        "The export does not name the source queue of message {number}. Pass it with --to.",
        "ไฟล์ export ไม่ได้ระบุคิวต้นทางของข้อความที่ {number} ให้ระบุด้วย --to",
    ),
    "other_source": (
        "Message {number} came from {queue}, and would go to another queue. Remove --to. If that queue was replaced, "
        "pass --reroute ORIGIN QUEUE.",
        "ข้อความที่ {number} มาจาก {queue} แต่จะถูกส่งไปคิวอื่น ให้เอา --to ออก หากคิวเดิมถูกแทนที่แล้ว ให้ระบุ --reroute ORIGIN QUEUE",
    ),
    "bad_source": (
        "Cannot access source queue {queue} ({detail}). Check its name and your permissions. If it was replaced, "
        "pass --reroute ORIGIN QUEUE.",
        "เข้าถึงคิวต้นทาง {queue} ไม่ได้ ({detail}) ให้ตรวจชื่อคิวและสิทธิ์ หากคิวนี้ถูกแทนที่แล้ว ให้ระบุ --reroute ORIGIN QUEUE",
    ),
    "same_queue": (
        "{queue} is both the DLQ and the destination. --queue must name the DLQ.",
        "{queue} เป็นทั้ง DLQ และปลายทาง ค่า --queue ต้องเป็น DLQ",
    ),
    "wrong_region": (
        "Expected {queue} but found {found}. Check --queue and --region.",
        "ต้องการ {queue} แต่พบ {found} ให้ตรวจ --queue และ --region",
    ),
    "redrive_policy": (
        "{queue} has its own redrive policy, so reading could move its messages to another queue. Check that --queue "
        "names the DLQ; if so, remove that policy first.",
        "{queue} มี redrive policy ของตัวเอง การอ่านจึงอาจย้ายข้อความไปคิวอื่น ให้ตรวจว่า --queue เป็น DLQ หากใช่ ให้เอา policy "
        "นั้นออกก่อน",
    ),
    "amqp_url": (
        "Set --amqp-url or DLQ_LAB_AMQP_URL to amqps://USER:PASSWORD@HOST/VHOST. Write the virtual host / as %2F.",
        "ตั้ง --amqp-url หรือ DLQ_LAB_AMQP_URL เป็น amqps://USER:PASSWORD@HOST/VHOST โดยเขียน virtual host / เป็น %2F",
    ),
    "management_url": (
        "Queue limits must be checked before reading. Pass --management-url, such as https://HOST:15671.",
        "ต้องตรวจ limit ของคิวก่อนอ่าน ให้ระบุ --management-url เช่น https://HOST:15671",
    ),
    "wrong_cluster": (
        "The AMQP URL reaches {amqp}, but --management-url reaches {management}. Point both at the same node.",
        "AMQP URL ชี้ไปที่ {amqp} แต่ --management-url ชี้ไปที่ {management} ให้ชี้ทั้งสองไปที่ node เดียวกัน",
    ),
    "delivery_limit": (
        "{queue} has a delivery limit of {limit}, so reading could delete messages. Nothing was read. On RabbitMQ 4, "
        "set delivery-limit to -1 in the queue's policy and any operator policy; on RabbitMQ 3, remove it. If the "
        "limit is a queue argument, shovel the messages to a classic queue and use that.",
        "{queue} มี delivery limit เท่ากับ {limit} การอ่านอาจทำให้ข้อความถูกลบ จึงยังไม่ได้อ่าน บน RabbitMQ 4 ให้ตั้ง "
        "delivery-limit เป็น -1 ทั้งใน policy และ operator policy ของคิว บน RabbitMQ 3 ให้เอาค่านี้ออก หากค่านี้เป็น argument "
        "ของคิว ให้ใช้ shovel ย้ายข้อความไป classic queue แล้วใช้คิวนั้นแทน",
    ),
    "limit_unknown": (
        "The limits of {queue} are unknown ({detail}). Check --management-url and the user's management tag. "
        "Management statistics must be enabled, and the DLQ must be a classic or quorum queue.",
        "ไม่ทราบ limit ของ {queue} ({detail}) ให้ตรวจ --management-url และ tag management ของผู้ใช้ ต้องเปิด management "
        "statistics และ DLQ ต้องเป็นคิว classic หรือ quorum",
    ),
    "dependency": (
        "{name} is not installed. Use uv run redrive.py, or pip install boto3 'pika>=1.5.2,<2'.",
        "ยังไม่ได้ติดตั้ง {name} ให้ใช้ uv run redrive.py หรือ pip install boto3 'pika>=1.5.2,<2'",
    ),
    "interrupted": ("Run the same command again to resume.", "รันคำสั่งเดิมอีกครั้งเพื่อทำต่อ"),
    "stopped": (
        "{kind}: {detail}. Check the queue options, credentials and file paths. It is safe to run again.",
        "{kind}: {detail} ให้ตรวจตัวเลือกคิว credentials และ path ของไฟล์ แล้วรันซ้ำได้อย่างปลอดภัย",
    ),
    "record": ("record {number} ({operation}) {outcome}: {text}", "รายการที่ {number} ({operation}) {outcome}: {text}"),
    "conflict": (
        "This operation was redriven to the same queue with a different body. Decide which body is right. Then "
        "archive this message, or triage it again with an --operation path that tells the two apart.",
        "operation นี้เคยถูก redrive ไปยังคิวเดียวกันด้วย body อื่น ให้ตัดสินว่า body ใดถูกต้อง แล้ว archive ข้อความนี้ หรือคัดแยกใหม่ด้วย "
        "--operation ที่แยกสองข้อความออกจากกันได้",
    ),
    "other_queue": (
        "This operation was redriven to {queue}, and this copy was not sent. If the queues' side effects are "
        "independent, triage again with --independent-queues. Otherwise archive it.",
        "operation นี้ถูก redrive ไปยัง {queue} แล้ว สำเนานี้จึงไม่ถูกส่ง หาก side effect ของแต่ละคิวเป็นอิสระต่อกัน ให้คัดแยกใหม่ด้วย "
        "--independent-queues มิฉะนั้นให้ archive",
    ),
    "stale_plan": (
        "The ledger has more redrives of this message ({redrives}) than the plan counted. Triage again with "
        "--ledger, or with --redrives {redrives}.",
        "ledger มีจำนวน redrive ของข้อความนี้ ({redrives}) มากกว่าที่แผนนับไว้ ให้คัดแยกใหม่ด้วย --ledger หรือ --redrives {redrives}",
    ),
    "was_archived": (
        "{who} archived it. To redrive it, restore it first.",
        "{who} archive ข้อความนี้แล้ว หากต้องการ redrive ให้ restore ก่อน",
    ),
    "not_planned": (
        "The plan does not redrive message {number}. Answer its open questions in triage, or archive it.",
        "แผนนี้ไม่ได้ redrive ข้อความที่ {number} ให้ตอบคำถามที่ค้างอยู่ในขั้นคัดแยก หรือ archive",
    ),
    "blocks_group_unexported": (
        "Message {blocker} blocks FIFO group {group} and is not in this plan. Export and triage again.",
        "ข้อความ {blocker} ขวาง FIFO group {group} และไม่อยู่ในแผนนี้ ให้ export และคัดแยกใหม่",
    ),
    "cleaned_up_archived": (
        "Deleted {operation} from the DLQ. An earlier run archived it.",
        "ลบ {operation} ออกจาก DLQ แล้ว ข้อความนี้ถูก archive ในการรันครั้งก่อน",
    ),
    "retention": (
        "SQS deletes the first message that stays in the DLQ at {at}, in {hours} h. Redrive or archive it before then.",
        "SQS จะลบข้อความแรกที่ยังอยู่ใน DLQ เมื่อ {at} (อีก {hours} ชั่วโมง) ให้ redrive หรือ archive ก่อนเวลานั้น",
    ),
    "bad_archive": (
        "Cannot read line {line} of {path} as this queue's version 1 archive ({detail}). Check the disk and restore "
        "the file from a backup. Do not delete it: it has the only copy of its messages.",
        "อ่านบรรทัด {line} ของ {path} เป็น archive เวอร์ชัน 1 ของคิวนี้ไม่ได้ ({detail}) ให้ตรวจดิสก์และกู้ไฟล์จาก backup อย่าลบไฟล์นี้ "
        "เพราะเป็นสำเนาเดียวของข้อความ",
    ),
    "mixed_origins": (
        "One --to cannot serve messages that have several origins: {origins}. Triage again, pass --reroute ORIGIN "
        "QUEUE for each origin, or select one queue's messages with --message.",
        "ใช้ --to ค่าเดียวกับข้อความที่มาจากหลายต้นทางไม่ได้: {origins} ให้คัดแยกใหม่ ระบุ --reroute ORIGIN QUEUE สำหรับแต่ละต้นทาง "
        "หรือเลือกข้อความของคิวเดียวด้วย --message",
    ),
    "queue_full": (
        "{queue} is at its limit ({setting}), so a send would be rejected or would evict another message. Wait for "
        "its consumers or raise the limit, then run again.",
        "{queue} เต็มตาม limit ({setting}) การส่งจะถูกปฏิเสธหรือดันข้อความอื่นออกจากคิว ให้รอ consumer หรือเพิ่ม limit แล้วรันอีกครั้ง",
    ),
    "no_consumer": (
        "{queue} has no consumer and has {setting}, so the message would expire unread. Start the consumer, then run "
        "again.",
        "{queue} ไม่มี consumer และตั้งค่า {setting} ข้อความจะหมดอายุก่อนถูกอ่าน ให้เริ่ม consumer แล้วรันอีกครั้ง",
    ),
    "no_return_route": (
        "If it failed again in {queue} with routing key '{key}', it would not return to this DLQ (it would reach: "
        "{found}). Fix the queue's dead-letter exchange or its bindings. To accept another DLQ, pass --returns-to "
        "NAME.",
        "หากล้มเหลวอีกครั้งใน {queue} ด้วย routing key '{key}' ข้อความจะไม่กลับมาที่ DLQ นี้ (จะไปถึง: {found}) ให้แก้ dead-letter "
        "exchange หรือ binding ของคิว หากยอมรับ DLQ อื่น ให้ระบุ --returns-to NAME",
    ),
    "key_needed": (
        "The default exchange would replace routing key '{key}', which the route back to the DLQ depends on. Give "
        "this user configure, write and read permission on ^dlq-lab\\.redrive\\. and write permission on {queue}.",
        "default exchange จะแทนที่ routing key '{key}' ซึ่งเส้นทางกลับมายัง DLQ ต้องใช้ ให้กำหนดสิทธิ์ configure, write และ read "
        "บน ^dlq-lab\\.redrive\\. และสิทธิ์ write บน {queue} แก่ผู้ใช้นี้",
    ),
    "key_changes": (
        "This user cannot declare and bind a temporary exchange, so the routing key changes to {queue}. The original "
        "is in the header x-dlq-lab-routing-key.",
        "ผู้ใช้นี้สร้างและ bind exchange ชั่วคราวไม่ได้ routing key จึงเปลี่ยนเป็น {queue} ค่าเดิมอยู่ใน header x-dlq-lab-routing-key",
    ),
    "no_redrive_policy": (
        "The redrive policy of {queue} does not name this DLQ, so a message that fails again would not return. Fix "
        "the policy. To accept another DLQ, pass --returns-to NAME.",
        "redrive policy ของ {queue} ไม่ได้ระบุ DLQ นี้ ข้อความที่ล้มเหลวอีกครั้งจะไม่กลับมา ให้แก้ policy หากยอมรับ DLQ อื่น ให้ระบุ "
        "--returns-to NAME",
    ),
    "check_redrive_policy": (
        "The redrive policy of {queue} does not name this DLQ. Only messages that the consumer itself moved to the "
        "DLQ are sent.",
        "redrive policy ของ {queue} ไม่ได้ระบุ DLQ นี้ จึงส่งได้เฉพาะข้อความที่ consumer ย้ายมายัง DLQ เอง",
    ),
    "queue_type": (
        "Only one of {queue} and the DLQ is a FIFO queue. Choose a queue of the same type.",
        "{queue} กับ DLQ เป็นคิว FIFO เพียงคิวเดียว ให้เลือกคิวชนิดเดียวกัน",
    ),
    "no_such_message": (
        "The plan has no message {selection}. Its numbers and IDs are in plan.json.",
        "ไม่มีข้อความ {selection} ในแผน ดูหมายเลขและ ID ได้ใน plan.json",
    ),
    "no_such_cause": (
        "No message in the plan is held as {cause}. Use one of: {causes}.",
        "ไม่มีข้อความในแผนที่พักไว้ด้วยสาเหตุ {cause} ให้ใช้ค่าใดค่าหนึ่งต่อไปนี้: {causes}",
    ),
    "shared_id": (
        "Several messages have the ID {selection}. Choose among them with --message {numbers}.",
        "มีหลายข้อความที่ใช้ ID {selection} ให้เลือกด้วย --message {numbers}",
    ),
    "no_such_record": (
        "The archive has no record {selection}. To list the records, run restore --all without --execute.",
        "ไม่มีรายการ {selection} ใน archive ดูรายการได้ด้วย restore --all โดยไม่ใส่ --execute",
    ),
    "archive_path": ("Archive: {path}", "ไฟล์ archive: {path}"),
    "would_archive": ("triage result: {cause}", "ผลการคัดแยก: {cause}"),
    "archived": ("saved as record {record} and removed from the DLQ", "บันทึกเป็นรายการที่ {record} และนำออกจาก DLQ แล้ว"),
    "archive_summary": (
        "Archived: {count}. Sent or archived earlier: {earlier}. Refused: {refused}.",
        "archive แล้ว: {count} ส่งหรือ archive ไปก่อนหน้านี้: {earlier} ไม่ได้ดำเนินการ: {refused}",
    ),
    "archive_dry_run": (
        "Would archive: {count}. Sent or archived earlier: {earlier}. Refused: {refused}. This dry run received and "
        "removed nothing. Add --execute to archive.",
        "จะ archive: {count} ส่งหรือ archive ไปก่อนหน้านี้: {earlier} ไม่ดำเนินการ: {refused} นี่คือ dry run "
        "จึงไม่ได้รับหรือนำข้อความใดออก เพิ่ม --execute เพื่อ archive จริง",
    ),
    "would_restore": ("archived by {who}: {reason}", "archive โดย {who}: {reason}"),
    "restored": ("It is in the DLQ again.", "ข้อความกลับไปอยู่ใน DLQ แล้ว"),
    "restore_failed": (
        "Not restored ({detail}). It stays in the archive. Fix the cause and run again.",
        "restore ไม่สำเร็จ ({detail}) ข้อความยังอยู่ใน archive ให้แก้สาเหตุแล้วรันอีกครั้ง",
    ),
    "in_flight": (
        "It may already be in the DLQ, in flight. Run again after the visibility timeout.",
        "ข้อความอาจอยู่ใน DLQ แล้วในสถานะ in flight ให้รันอีกครั้งหลังพ้น visibility timeout",
    ),
    "restore_summary": ("Restored: {count}. Refused: {refused}.", "restore แล้ว: {count} ไม่ได้ดำเนินการ: {refused}"),
    "restore_dry_run": (
        "Would restore: {count}. This dry run sent nothing. Add --execute to restore.",
        "จะ restore: {count} นี่คือ dry run จึงไม่ได้ส่งข้อความใด เพิ่ม --execute เพื่อ restore จริง",
    ),
    "restore_pending": (
        "A restore was interrupted. Finish it first: redrive.py restore --record {number} --who NAME --execute.",
        "การ restore ถูกขัดจังหวะ ให้ทำให้เสร็จก่อนด้วย redrive.py restore --record {number} --who NAME --execute",
    ),
    "reconciled": (
        "Exported: {total}. Sent: {sent}. Archived: {archived}. Held: {held}. Unresolved: {unresolved}. "
        "Failed again: {failed_again}. Not found: {not_found}. Not sent yet: {pending}.",
        "export แล้ว: {total} ส่งแล้ว: {sent} archive แล้ว: {archived} พักไว้: {held} ยังไม่ทราบผล: {unresolved} "
        "ล้มเหลวอีกครั้ง: {failed_again} ไม่พบ: {not_found} ยังไม่ได้ส่ง: {pending}",
    ),
    "queue_empty": ("The DLQ is empty.", "DLQ ว่างแล้ว"),
    "queue_left": (
        "Still in the DLQ: {count}. Of those, not matched to this export: {others}.",
        "ยังอยู่ใน DLQ: {count} ในจำนวนนี้จับคู่กับ export นี้ไม่ได้: {others}",
    ),
    "queue_unseen": (
        "Could not be read, because they are in flight or behind others in a FIFO group: {count}.",
        "อ่านไม่ได้เพราะยัง in flight หรือติดอยู่หลังข้อความอื่นใน FIFO group: {count}",
    ),
    "next_archive": (
        "To remove what triage held ({count}): redrive.py archive PLAN --held --who NAME --reason TEXT, with the same "
        "queue options.",
        "นำข้อความที่พักไว้ในขั้นคัดแยก ({count}) ออกได้ด้วย redrive.py archive PLAN --held --who NAME --reason TEXT "
        "พร้อมตัวเลือกคิวชุดเดิม",
    ),
    "next_run": (
        "To send the rest of the plan ({count}): redrive.py run PLAN --execute, with the same queue options.",
        "ส่งส่วนที่เหลือของแผน ({count}) ได้ด้วย redrive.py run PLAN --execute พร้อมตัวเลือกคิวชุดเดิม",
    ),
    "next_round": (
        "For what this plan does not cover ({count}), export again and triage with --ledger.",
        "สำหรับข้อความที่แผนนี้ไม่ครอบคลุม ({count}) ให้ export ใหม่แล้วคัดแยกด้วย --ledger",
    ),
    "no_note": (
        "Cannot write {path} ({detail}). Make the folder writable and run again.",
        "เขียน {path} ไม่ได้ ({detail}) ให้เปิดสิทธิ์เขียนโฟลเดอร์แล้วรันอีกครั้ง",
    ),
    # The final note
    "note": ("Final note: {path}", "บันทึกสรุป: {path}"),
    "note_title": ("Final incident note: {queue}", "บันทึกสรุป incident: {queue}"),
    "note_time": ("Compared with the live queue at {at}.", "เทียบกับคิวจริงเมื่อ {at}"),
    "note_scope": (
        "Sent means that the broker accepted the message, not that it was processed. The evidence and approvals are "
        "in incident.md. IDs here are not redacted.",
        "ส่งแล้ว หมายถึง broker รับข้อความแล้ว ไม่ได้หมายความว่าประมวลผลสำเร็จ หลักฐานและการอนุมัติอยู่ใน incident.md ส่วน ID "
        "ในไฟล์นี้ไม่ได้ปิดบัง",
    ),
    "note_columns": (
        "| Number | Message ID | Operation ID | Source queue | Destination or reason |",
        "| ลำดับ | Message ID | Operation ID | คิวต้นทาง | ปลายทางหรือเหตุผล |",
    ),
    "state sent": ("Sent", "ส่งแล้ว"),
    "state archived": ("Archived", "archive แล้ว"),
    "state held": ("Held in the DLQ", "พักไว้ใน DLQ"),
    "state unresolved": ("Unresolved sends", "การส่งที่ยังไม่ทราบผล"),
    "state failed_again": ("Sent and failed again", "ส่งแล้วและล้มเหลวอีกครั้ง"),
    "state not_found": ("Not found", "ไม่พบ"),
    "state pending": (
        "Planned, but not sent yet",
        "อยู่ในแผนแต่ยังไม่ได้ส่ง",
    ),
    "state other": ("In the DLQ, but not in this export", "อยู่ใน DLQ แต่ไม่อยู่ใน export นี้"),
    "state other_sent": (
        "Sent under other plans in the last {days} days",
        "ส่งตามแผนอื่นใน {days} วันที่ผ่านมา",
    ),
    "state other_archived": (
        "Archived under other plans in the last {days} days",
        "archive ตามแผนอื่นใน {days} วันที่ผ่านมา",
    ),
    # The command line
    "range": ("expected a number from {low} to {high}", "ต้องเป็นตัวเลขตั้งแต่ {low} ถึง {high}"),
    "help": (
        "Export an SQS or RabbitMQ dead-letter queue, execute a redrive plan, and archive what is held.",
        "export dead-letter queue ของ SQS หรือ RabbitMQ, redrive ตามแผน และ archive ข้อความที่พักไว้",
    ),
    "help export": (
        "Save the messages with all attributes; they stay in the queue",
        "บันทึกข้อความพร้อม attribute ทั้งหมด โดยข้อความยังอยู่ในคิว",
    ),
    "help run": ("Preview a plan, or redrive it with --execute", "ดูผลของแผนล่วงหน้า หรือ redrive จริงด้วย --execute"),
    "help resolve": ("Record the result of a send whose effect is unknown", "บันทึกผลของการส่งที่ยังไม่ทราบผล"),
    "help plan": ("The plan's folder (default: this script's folder)", "โฟลเดอร์ของแผน (ค่าเริ่มต้น: โฟลเดอร์ของสคริปต์นี้)"),
    "help operation": ("The operation ID", "operation ID ที่จะบันทึกผล"),
    "help --lang": ("Output language", "ภาษาที่แสดง"),
    "help --queue": (
        "The DLQ: an SQS URL, ARN or name, or a RabbitMQ queue name",
        "DLQ ระบุเป็น URL, ARN หรือชื่อคิว SQS หรือชื่อคิว RabbitMQ",
    ),
    "help --state-dir": (
        "Folder for ledgers, archives and locks (default: DLQ_LAB_STATE_DIR or ~/.dlq-lab/ledgers)",
        "โฟลเดอร์เก็บ ledger, archive และ lock (ค่าเริ่มต้น: DLQ_LAB_STATE_DIR หรือ ~/.dlq-lab/ledgers)",
    ),
    "help --endpoint-url": ("The endpoint (default: the queue URL's host)", "endpoint (ค่าเริ่มต้น: host ใน URL ของคิว)"),
    "help --region": (
        "The region (default: from --queue or the AWS profile)",
        "region (ค่าเริ่มต้น: จาก --queue หรือ AWS profile)",
    ),
    "help --visibility-timeout": (
        "Visibility timeout of received messages (default: 300)",
        "visibility timeout ของข้อความที่รับมา (ค่าเริ่มต้น: 300)",
    ),
    "help --wait": (
        "Long polling time; 0 can miss messages (default: 5)",
        "เวลา long polling ค่า 0 อาจทำให้ได้ข้อความไม่ครบ (ค่าเริ่มต้น: 5)",
    ),
    "help --amqp-url": (
        "amqps://USER:PASSWORD@HOST/VHOST (default: DLQ_LAB_AMQP_URL)",
        "amqps://USER:PASSWORD@HOST/VHOST (ค่าเริ่มต้น: DLQ_LAB_AMQP_URL)",
    ),
    "help --management-url": (
        "The management API, for checking limits and dead-letter routes",
        "management API สำหรับตรวจ limit และเส้นทาง dead letter",
    ),
    "help --output": ("A new file to write (default: standard output)", "ไฟล์ใหม่ที่จะเขียน (ค่าเริ่มต้น: standard output)"),
    "help --execute": ("Change the queues; without it, nothing is received", "ดำเนินการกับคิวจริง หากไม่ระบุจะไม่รับข้อความใด"),
    "help --rate": ("Maximum sends per second (default: 10)", "จำนวนการส่งสูงสุดต่อวินาที (ค่าเริ่มต้น: 10)"),
    "help --max": ("Stop after this many sends", "หยุดเมื่อส่งครบจำนวนนี้"),
    "help --to": ("The source queue, if the export does not name it", "คิวต้นทาง กรณีที่ไฟล์ export ไม่ได้ระบุ"),
    "help --sent": ("The message reached the source queue", "ข้อความไปถึงคิวต้นทางแล้ว"),
    "help --not-sent": ("The message did not reach the source queue", "ข้อความไปไม่ถึงคิวต้นทาง"),
    "help --who": ("Who decided or checked", "ผู้ตัดสินใจหรือผู้ตรวจสอบ"),
    "help --source": ("The evidence: a ticket or log query", "หลักฐาน เช่น ticket หรือ query ของ log"),
    "blank": ("must not be empty", "ต้องไม่เป็นค่าว่าง"),
    "select": ("select messages with one of {flags}", "ให้เลือกข้อความด้วยตัวเลือกใดตัวเลือกหนึ่ง: {flags}"),
    "help archive": ("Move held messages from the DLQ to a private file", "ย้ายข้อความที่พักไว้จาก DLQ ไปเก็บในไฟล์ส่วนตัว"),
    "help restore": ("Put archived messages back into the DLQ", "นำข้อความใน archive กลับเข้า DLQ"),
    "help --message": ("Select messages by their numbers in the plan", "เลือกข้อความตามหมายเลขในแผน"),
    "help --reroute": ("Send the messages of ORIGIN to QUEUE; repeatable", "ส่งข้อความของ ORIGIN ไปยัง QUEUE ระบุซ้ำได้"),
    "help --returns-to": (
        "Accept that a message that fails again goes to this other DLQ; repeatable",
        "ยอมให้ข้อความที่ล้มเหลวอีกครั้งไปยัง DLQ อื่นนี้ ระบุซ้ำได้",
    ),
    "help --held": ("Select every message that triage held", "เลือกทุกข้อความที่พักไว้ในขั้นคัดแยก"),
    "help --cause": (
        "Select the messages held for this cause, such as duplicate or expired; repeatable",
        "เลือกข้อความที่พักไว้ด้วยสาเหตุนี้ เช่น duplicate หรือ expired ระบุซ้ำได้",
    ),
    "help --id": ("Select a message by its message ID; repeatable", "เลือกข้อความตาม message ID ระบุซ้ำได้"),
    "help --reason": ("Why the messages are not redriven, with the ticket", "เหตุผลที่ไม่ redrive ข้อความ พร้อม ticket"),
    "help --all": ("Select every archived message", "เลือกทุกข้อความใน archive"),
    "help --record": (
        "Select messages by their record numbers in the archive",
        "เลือกข้อความตามหมายเลขรายการใน archive",
    ),
}


# ---- console: Errors, and output in the operator's language.

class RedriveError(Exception):
    """An error whose code is a key of `TEXT`."""

    def __init__(self, code: str, **values: object) -> None:
        super().__init__(code)
        self.code = code
        self.values = values


class RefusalError(RedriveError):
    """A reason to leave one message where it is. The command continues with the next."""


@dataclass
class Console:
    """Writes to standard error."""

    language: str
    said: set[str] = field(default_factory=set)

    def text(self, code: str, **values: object) -> str:
        english, thai = TEXT[code]
        template = thai if self.language == "th" else english
        return template.format_map({name: printable(value) for name, value in values.items()})

    def say(self, code: str, **values: object) -> str:
        line = self.text(code, **values)
        print(line, file=sys.stderr)
        return line

    def progress(self, done: int, total: int, number: int, name: str, outcome: str, /, **values: object) -> None:
        text = self.text(outcome, **values)
        self.say("progress", done=done, total=total, number=number, operation=name, outcome=outcome, text=text)

    def warn(self, code: str, **values: object) -> None:
        """Prints a line with its code, unless the same line was printed before."""
        line = f"redrive.py: {code}: {self.text(code, **values)}"
        if line not in self.said:
            self.said.add(line)
            print(line, file=sys.stderr)


def printable(value: object) -> str:
    """Escapes control characters, so that a message's text cannot drive the terminal."""
    text = (str(value) or repr(value)) if isinstance(value, Exception) else str(value)
    return "".join(char if char.isprintable() else ascii(char)[1:-1] for char in text)


# ---- records: Reading and writing JSON records.

Json = dict[str, Any]
T = TypeVar("T")


def to_json(value: object) -> Any:
    """Converts the clients' values to JSON as the AWS CLI and the management API show them."""
    if isinstance(value, dict):
        return {to_json(key): to_json(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [to_json(item) for item in value]
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    if isinstance(value, datetime):
        return int(value.replace(tzinfo=value.tzinfo or UTC).timestamp())
    is_text = isinstance(value, Decimal) or (isinstance(value, float) and not math.isfinite(value))
    return str(value) if is_text else value


def json_line(value: Json) -> bytes:
    return json.dumps(value, separators=(",", ":")).encode() + b"\n"


def digest(*parts: object) -> str:
    return hashlib.sha256(json.dumps(to_json(parts), sort_keys=True).encode()).hexdigest()


def rfc3339(at: datetime, timespec: str = "seconds") -> str:
    return at.astimezone(UTC).isoformat(timespec=timespec).replace("+00:00", "Z")


def required(record: object, key: str, kind: type[T]) -> T:
    value = record.get(key) if isinstance(record, dict) else None
    if not isinstance(value, kind) or (isinstance(value, int) and value < 0):
        raise ValueError(key)
    return value


def optional(record: Json, key: str) -> str | None:
    return None if record.get(key) is None else required(record, key, str)


def timestamp(record: Json, key: str) -> datetime:
    value = datetime.fromisoformat(required(record, key, str))
    if value.tzinfo is None:
        raise ValueError(key)
    return value


def check_header(record: object, header: Json) -> None:
    for key, value in header.items():
        if required(record, key, type(value)) != value:
            raise ValueError(key)


# ---- broker: What the commands need from a broker.

TIMEOUT_SECONDS = 30


class NotSentError(Exception):
    """The message certainly was not enqueued. Any other error in a send is an unknown effect."""


@dataclass(frozen=True)
class Origin:
    """Where a message says that it failed."""

    # A queue, or EXCHANGE/KEY if the message names no queue.
    label: str
    # Every queue that it names.
    queues: frozenset[str] = frozenset()
    # False if it only expired there, since a delay queue has no consumer.
    is_consumer_queue: bool = False


@dataclass(eq=False)
class Message:
    """A message that was received from the DLQ, or read from the archive."""

    message_id: str | None
    body: bytes
    # Tells this copy from its duplicates, as far as the broker can. Stable across receives and a restore.
    fingerprint: str
    # The message as it is exported, and in the broker's own form.
    record: Json
    raw: Any
    # What the broker deletes it by.
    receipt: Any = None
    origin: Origin | None = None
    # The new SQS message ID or the AMQP header that an earlier redrive would have given it.
    lineage: str | None = None
    sent_at: datetime | None = None
    retention_ends: datetime | None = None
    fifo_group: str | None = None
    # Whether a later arrival cannot have the same fingerprint.
    is_dated: bool = True
    sha256: str = field(init=False)

    def __post_init__(self) -> None:
        self.sha256 = hashlib.sha256(self.body).hexdigest()


class Broker(Protocol):
    """A connection to one DLQ. Closing it returns every message that was not deleted."""

    # The same for every spelling of the queue's address.
    identity: str
    cluster: str | None
    # Whether the broker gives each message its own ID.
    has_unique_ids: bool

    def check_readable(self) -> None:
        """Raises unless receiving leaves messages in the queue."""

    def depth(self) -> int:
        """Counts the messages in the DLQ, including those that other clients hold. Call it before `receive`."""

    def receive(self) -> Iterable[Message]:
        """Receives each available message that this connection has not received yet."""

    def delete(self, message: Message) -> None: ...

    def queue_name(self, address: str | None) -> str | None:
        """Returns the same name for every spelling of a source queue, or None if it cannot be resolved."""

    def destination(self, queue: str) -> str:
        """Returns the address to send to. Raises if the queue is missing or is the DLQ."""

    def source_queues(self) -> list[str]:
        """Lists the queues that dead-letter into the DLQ, if the broker tells."""

    def check_send(self, destination: str, message: Message | None) -> None:
        """Raises `RefusalError` if a send could lose this message or another. A dry run has no message."""

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        """Sends without retries and waits for the confirmation. Returns the new ID, if any."""

    def serialize(self, message: Message) -> Json:
        """Returns everything about a message, without loss."""

    def deserialize(self, saved: Json) -> Message: ...

    def content(self, message: Message) -> str:
        """Returns a digest of what `restore` preserves."""

    def restore(self, message: Message, token: str) -> str | None:
        """Puts a message back into the DLQ, and returns its new ID, if any."""

    def remember_restored(self, original: Message, new_id: str | None) -> None:
        """Makes `receive` show a restored message with its original ID, origin and age."""

    def sleep(self, seconds: float) -> None: ...


# ---- journal: Append-only JSON Lines files that survive a crash, and the lock on them.

def lock(file: BinaryIO) -> None:
    """Takes an exclusive lock, which the operating system releases when the process ends."""
    if sys.platform == "win32":
        import msvcrt

        msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
    else:
        import fcntl

        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)


def sync_file(file: BinaryIO) -> None:
    file.flush()
    os.fsync(file.fileno())
    if sys.platform == "darwin":
        import fcntl

        # fsync stops at the drive's cache on macOS. Network volumes lack this call.
        with suppress(OSError):
            fcntl.fcntl(file, fcntl.F_FULLFSYNC)


def sync_directory(path: Path) -> None:
    if sys.platform != "win32":
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def open_private(path: Path) -> BinaryIO:
    """Opens a file for appending. If it or its folder is new, only the owner can read it."""
    created = [it for it in (path, *path.parents) if not it.exists()]
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    path.touch(mode=0o600)
    for new in created:
        sync_directory(new.parent)
    return path.open("ab")


class Journal:
    """A header, then one event per line. `apply` validates each event, whether it is read or written."""

    def __init__(self, path: Path, header: Json, apply: Callable[[Json], None], stack: ExitStack) -> None:
        self.path, self.header, self.apply, self.stack = path, header, apply, stack
        self.file: BinaryIO | None = None

    def load(self, error_code: str) -> None:
        """Replays the file, then repairs a last line that a crash interrupted.

        Dropping that line is safe, because no step starts until the line before it is on disk.
        """
        data = self.path.read_bytes() if self.path.exists() else b""
        lines = data.splitlines()
        torn = b""
        is_unterminated = bool(data) and not data.endswith((b"\n", b"\r"))
        if is_unterminated:
            try:
                json.loads(lines[-1])
            except ValueError:
                torn = lines.pop()
        for number, line in enumerate(lines, 1):
            try:
                if number == 1:
                    header = json.loads(line)
                    check_header(header, {key: self.header[key] for key in ("format", "version", "queue")})
                    self.header = header
                elif line.strip():
                    self.apply(json.loads(line))
            except ValueError as error:
                raise RedriveError(error_code, path=self.path, line=number, detail=error) from error
        if torn:
            os.truncate(self.path, len(data) - len(torn))
        elif is_unterminated:
            with self.path.open("ab") as file:
                file.write(b"\n")

    def open(self) -> BinaryIO:
        if self.file is None:
            self.file = self.stack.enter_context(open_private(self.path))
            if self.file.tell() == 0:
                self.file.write(json_line(self.header))
                sync_file(self.file)
        return self.file

    def append(self, event: Json, **details: object) -> int:
        """Syncs an event to disk with the current time, and returns the offset of its line."""
        record = {**event, "at": rfc3339(datetime.now(UTC), "milliseconds"), **details}
        self.apply(record)
        file = self.open()
        offset = file.tell()
        file.write(json_line(record))
        sync_file(file)
        return offset

    def read_back(self, offset: int) -> Json:
        with self.path.open("rb") as file:
            file.seek(offset)
            return dict(json.loads(file.readline()))


# ---- ledger: The write-ahead log of sends.

LEDGER_HEADER = {"format": "dlq-lab-redrive-ledger", "version": 1}


@dataclass(eq=False)
class Attempt:
    """One send, from its intent to its latest event."""

    operation_id: str
    redrive: int
    at: datetime
    entry: str | None
    message_id: str | None
    sha256: str | None
    fingerprint: str
    # How many messages in the DLQ had this fingerprint.
    copies: int
    origin: str | None
    destination: str | None
    redrive_id: str
    event: str = "intent"
    sent_id: str | None = None


class Ledger:
    """A queue's ledger, locked until `stack` closes.

    A result belongs to its operation's latest intent, so an operation has at most one unresolved send.
    """

    def __init__(self, directory: Path, broker: Broker, stack: ExitStack) -> None:
        self.queue = broker.identity
        # Failed attempts are removed from these: they had no effect.
        self.by_operation: dict[str, list[Attempt]] = defaultdict(list)
        self.by_fingerprint: dict[str, list[Attempt]] = defaultdict(list)
        self.by_body: dict[str | None, list[Attempt]] = defaultdict(list)
        self.by_lineage: dict[str | None, Attempt] = {}
        name = re.sub(r"[^A-Za-z0-9_-]", "_", self.queue.rpartition(":")[2])[:80]
        self.path = directory / f"{name}-{digest(self.queue)[:16]}.jsonl"
        lock_file = stack.enter_context(open_private(self.path.with_suffix(".lock")))
        try:
            lock(lock_file)
        except (BlockingIOError, PermissionError) as error:
            raise RedriveError("locked", queue=self.queue) from error
        header = {**LEDGER_HEADER, "queue": self.queue, "cluster": broker.cluster}
        self.journal = Journal(self.path, header, self.apply, stack)
        self.journal.load("bad_ledger")
        self.journal.open()
        self.cluster = self.journal.header.get("cluster")

    def apply(self, record: Json) -> None:
        event = required(record, "event", str)
        operation_id = required(record, "operation_id", str)
        redrive = required(record, "redrive", int)
        last = self.last(operation_id)
        if event == "intent":
            fingerprint = required(record, "fingerprint", str)
            attempt = Attempt(
                operation_id=operation_id,
                redrive=redrive,
                at=timestamp(record, "at"),
                entry=optional(record, "entry"),
                message_id=optional(record, "message_id"),
                sha256=optional(record, "sha256"),
                fingerprint=fingerprint,
                copies=required(record, "copies", int),
                origin=optional(record, "origin"),
                destination=optional(record, "destination"),
                redrive_id=optional(record, "redrive_id") or digest(self.queue, fingerprint, redrive),
            )
            for index in self.indexes(attempt):
                index.append(attempt)
            self.by_lineage[attempt.redrive_id] = attempt
        elif last is None or last.redrive != redrive:
            raise ValueError("redrive")
        elif (last.event, event) == ("intent", "failed"):
            last.event = event
            for index in self.indexes(last):
                index.remove(last)
        elif (last.event, event) in {("intent", "sent"), ("sent", "deleted")}:
            last.event = event
            if sent_id := optional(record, "sent_id"):
                last.sent_id = sent_id
                self.by_lineage[sent_id] = last
        else:
            raise ValueError("event")

    def indexes(self, attempt: Attempt) -> list[list[Attempt]]:
        return [
            self.by_operation[attempt.operation_id],
            self.by_fingerprint[attempt.fingerprint],
            self.by_body[attempt.sha256],
        ]

    def last(self, operation_id: str) -> Attempt | None:
        attempts = self.by_operation.get(operation_id)
        return attempts[-1] if attempts else None

    def attempts(self) -> list[Attempt]:
        return [attempt for attempts in self.by_operation.values() for attempt in attempts]

    def record(
        self, event: Literal["intent", "sent", "failed"], operation_id: str, redrive: int, **details: object
    ) -> None:
        self.journal.append({"event": event, "operation_id": operation_id, "redrive": redrive}, **details)

    def record_deleted(self, attempt: Attempt) -> None:
        if attempt.event == "sent" and attempt is self.last(attempt.operation_id):
            self.journal.append({"event": "deleted", "operation_id": attempt.operation_id, "redrive": attempt.redrive})
        # After a later intent the format cannot record it, and the next run checks the queue again.
        attempt.event = "deleted"


# ---- plan: The plan that triage wrote.

PLAN_VERSIONS = (1, 2)
# How an operation ID starts if it only labels a message that has none.
LABEL_PREFIX = "message:"
# The causes of messages that triage did not hold.
NOT_HELD = {None, "manual", "not_selected"}


@dataclass(frozen=True, eq=False)
class Entry:
    """An exported message."""

    # Names this entry of this plan in the ledger and the archive.
    key: str
    number: int
    message_id: str | None
    operation_id: str | None
    sha256: str | None
    source: str | None
    fingerprint: str | None
    fifo_group: str | None
    # Why the script does not redrive it.
    cause: str | None

    @property
    def name(self) -> str:
        return self.operation_id or self.message_id or "-"


@dataclass(frozen=True, eq=False)
class Planned(Entry):
    """A message that the script redrives."""

    operation_id: str
    deadline: datetime
    redrives: int
    independent_queues: bool
    idempotent_consumer: bool


class Plan:
    """plan.json, as it applies to one kind of broker."""

    def __init__(self, path: Path, broker: str) -> None:
        self.path = path / "plan.json" if path.is_dir() else path
        self.entries: list[Entry] = []
        try:
            data = self.path.read_bytes()
            self.id = hashlib.sha256(data).hexdigest()[:16]
            self.parse(json.loads(data), broker)
        except (OSError, ValueError) as error:
            raise RedriveError("bad_plan", path=self.path, detail=error) from error
        self.planned = [entry for entry in self.entries if isinstance(entry, Planned)]
        self.manual = sum(entry.cause == "manual" for entry in self.entries)

    def parse(self, plan: Json, broker: str) -> None:
        check_header(plan, {"format": "dlq-lab-redrive-plan"})
        if plan.get("version") not in PLAN_VERSIONS:
            raise ValueError("version")
        for record in required(plan, "messages", list):
            entry = self.entry(record, "manual")
            self.entries.append(self.to_send(entry, record) if record.get("broker") == broker else entry)
        self.entries += (self.entry(record, "held") for record in required(plan, "held", list))
        self.entries.sort(key=lambda entry: entry.number)
        if len({entry.number for entry in self.entries}) < len(self.entries):
            raise ValueError("number")
        if broker == "sqs":
            # An export can have a message twice. Triage holds the second as a duplicate, but there is only one.
            first: dict[object, Entry] = {}
            for entry in sorted(self.entries, key=lambda it: it.cause is not None):
                first.setdefault(entry.message_id or entry.number, entry)
            self.entries = sorted(first.values(), key=lambda entry: entry.number)

    def entry(self, record: Json, cause: str) -> Entry:
        number = required(record, "number", int)
        return Entry(
            key=f"{self.id}:{number}",
            number=number,
            message_id=optional(record, "message_id"),
            operation_id=optional(record, "operation_id"),
            sha256=optional(record, "sha256"),
            source=optional(record, "source"),
            fingerprint=optional(record, "fingerprint"),
            fifo_group=optional(record, "fifo_group"),
            cause=optional(record, "cause") or cause,
        )

    @staticmethod
    def to_send(entry: Entry, record: Json) -> Planned:
        for key in ("operation_id", "sha256"):
            required(record, key, str)
        fields: Json = vars(entry) | {"cause": None}
        return Planned(
            **fields,
            deadline=timestamp(record, "deadline"),
            redrives=required(record, "redrives", int),
            independent_queues=record.get("independent_queues") is True,
            idempotent_consumer=record.get("idempotent_consumer") is True,
        )

    def numbered(self, numbers: list[int]) -> list[Entry]:
        wanted = set(numbers)
        if missing := wanted - {entry.number for entry in self.entries}:
            raise RedriveError("no_such_message", selection=min(missing))
        return [entry for entry in self.entries if entry.number in wanted]


# ---- archive_file: The private file that keeps archived messages, and who archived and restored them.

ARCHIVE_HEADER = {"format": "dlq-lab-redrive-archive", "version": 1}
ARCHIVE_STEPS = {
    ("archived", "removed"),
    ("removed", "restoring"),
    ("restoring", "removed"),
    ("restoring", "restored"),
}


@dataclass(eq=False)
class Archived:
    """One archived message, with its latest event."""

    number: int
    message: Message
    at: datetime
    entry: str
    operation_id: str | None
    who: str
    reason: str
    # How many equal messages were in the DLQ before it was removed, or before it was restored.
    copies: int
    event: str = "archived"

    @property
    def name(self) -> str:
        return self.operation_id or self.message.message_id or "-"


class Archive:
    """A queue's archive, under its ledger's lock. The file is created for the first message."""

    def __init__(self, ledger: Ledger, broker: Broker, stack: ExitStack) -> None:
        self.broker = broker
        self.records: list[Archived] = []
        self.by_fingerprint: dict[str, list[Archived]] = defaultdict(list)
        self.path = ledger.path.parent / "archives" / ledger.path.name
        self.journal = Journal(self.path, {**ARCHIVE_HEADER, "queue": ledger.queue}, self.apply, stack)
        self.journal.load("bad_archive")

    def apply(self, record: Json) -> None:
        event, number = required(record, "event", str), required(record, "record", int)
        if event == "archived" and number == len(self.records) + 1:
            archived = Archived(
                number=number,
                message=self.message_of(record),
                at=timestamp(record, "at"),
                entry=required(record, "entry", str),
                operation_id=optional(record, "operation_id"),
                who=required(record, "who", str),
                reason=required(record, "reason", str),
                copies=required(record, "copies", int),
            )
            self.records.append(archived)
            self.by_fingerprint[archived.message.fingerprint].append(archived)
            return
        if not 0 < number <= len(self.records) or (self.records[number - 1].event, event) not in ARCHIVE_STEPS:
            raise ValueError("event")
        archived = self.records[number - 1]
        archived.event = event
        if event == "restoring":
            archived.copies = required(record, "copies", int)
        elif event == "restored":
            self.broker.remember_restored(archived.message, optional(record, "sent_id"))

    def message_of(self, record: Json) -> Message:
        try:
            message = self.broker.deserialize(required(record, "message", dict))
        except Exception as error:
            raise ValueError("message") from error
        if message.sha256 != record.get("sha256") or self.broker.content(message) != record.get("content"):
            raise ValueError("sha256")
        return message

    def add(self, message: Message, entry: Entry, copies: int, who: str, reason: str) -> Archived:
        """Writes a message, syncs it and reads it back. Only then may the caller delete it."""
        saved = self.broker.serialize(message)
        offset = self.journal.append(
            {"event": "archived", "record": len(self.records) + 1},
            who=who,
            reason=reason,
            entry=entry.key,
            operation_id=entry.operation_id,
            copies=copies,
            sha256=message.sha256,
            content=self.broker.content(message),
            message=saved,
        )
        if self.broker.serialize(self.message_of(self.journal.read_back(offset))) != saved:
            raise RedriveError("bad_archive", path=self.path, line=len(self.records) + 1, detail="message")
        return self.records[-1]

    def record(self, event: Literal["removed", "restoring", "restored"], archived: Archived, **details: object) -> None:
        self.journal.append({"event": event, "record": archived.number}, **details)

    def having(self, *events: str) -> list[Archived]:
        return [archived for archived in self.records if archived.event in events]


# ---- identity: The identity rule that the script shares with triage: which earlier sends count for a message.

# How far this machine's clock may be ahead of the broker's.
CLOCK_SKEW = timedelta(minutes=1)


class Identity:
    """An operation is redriven once per budget and source queue, and to several queues only if they are independent."""

    def __init__(self, ledger: Ledger, broker: Broker) -> None:
        self.ledger, self.broker = ledger, broker
        self.labels: Counter[str] = Counter()
        # A send that was resolved by hand has no `sent_id` to follow.
        self.untraceable: dict[str | None, list[Attempt]] = {}
        for attempt in ledger.attempts():
            if broker.has_unique_ids and attempt.sent_id is None:
                self.untraceable.setdefault(attempt.sha256, []).append(attempt)

    def parent(self, message: Message) -> Attempt | None:
        """Returns the send that a message came back from."""
        if attempt := self.ledger.by_lineage.get(message.lineage):
            return attempt
        for attempt in reversed(self.untraceable.get(message.sha256, [])):
            is_later = message.sent_at is not None and message.sent_at >= attempt.at - CLOCK_SKEW
            if is_later and attempt.fingerprint != message.fingerprint:
                return attempt
        return None

    def operation(self, entry: Planned, message: Message | None) -> str | None:
        """Returns the operation's name in the ledger, or None if the message is an operation that is not in it."""
        if not entry.idempotent_consumer:
            return entry.operation_id
        parent = self.parent(message) if message else None
        return parent.operation_id if parent else None

    def new_operation(self, message: Message) -> str:
        """Names a message that has no operation ID. Identical copies get different names."""
        label = name = LABEL_PREFIX + message.fingerprint[:36]
        while self.ledger.last(name):
            self.labels[label] += 1
            name = f"{label}:{self.labels[label] + 1}"
        return name

    def counts_for(self, attempt: Attempt, *queues: str | None) -> bool:
        """Whether a send concerns one of these queues. A queue that cannot be resolved may be any."""
        sent_to = self.broker.queue_name(attempt.destination)
        names = {self.broker.queue_name(queue) for queue in queues} - {None}
        return sent_to is None or not names or bool(names & {sent_to, self.broker.queue_name(attempt.origin)})

    def check(self, entry: Planned, destination: str | None, message: Message | None) -> None:
        """Raises `RefusalError` if an earlier send forbids this one. A dry run has no message."""
        operation = self.operation(entry, message)
        attempts = self.ledger.by_operation[operation] if operation else []
        # Another plan may have sent this copy, or its parent, under a different operation ID.
        twins = self.ledger.by_fingerprint[message.fingerprint] if message else []
        parent = self.ledger.by_lineage.get(message.lineage) if message else None
        related = [it for it in (*attempts[-1:], *twins[-1:], parent) if it]
        if any(it.event == "intent" for it in related):
            raise RefusalError("unknown_effect")
        own = [it for it in attempts if self.counts_for(it, entry.source, destination)]
        if any(it.sha256 not in {None, entry.sha256} for it in own):
            raise RefusalError("conflict")
        if len(own) < len(attempts) and not (entry.independent_queues or entry.idempotent_consumer):
            raise RefusalError("other_queue", queue=next(it.destination for it in attempts if it not in own))
        if twins and not (entry.idempotent_consumer and twins[-1].event == "deleted"):
            raise RefusalError("duplicate")
        if message and own and not self.came_back(message, own[-1]):
            raise RefusalError("duplicate")
        redrives = max((it.redrive for it in (*own, parent) if it), default=0)
        if redrives > entry.redrives:
            raise RefusalError("stale_plan" if message else "duplicate", redrives=redrives)

    def came_back(self, message: Message, attempt: Attempt) -> bool:
        if parent := self.parent(message):
            return parent is attempt
        # A consumer that sends its failures to the DLQ itself gives them a new ID.
        return message.sent_at is not None and message.sent_at >= attempt.at


# ---- matching: Pairs live messages with a plan's entries where the broker gives no unique ID.

@dataclass
class Match:
    """A live message, and its entry if it has one."""

    message: Message
    entry: Entry | None = None
    # The code of a reason to leave it alone.
    doubt: str | None = None
    # The entries that it could equally be, if the copies of an operation differ outside the body.
    rivals: tuple[Entry, ...] = ()


def operation_of(entry: Entry) -> str | None:
    return None if (entry.operation_id or "").startswith(LABEL_PREFIX) else entry.operation_id


def copy_key(entry: Entry) -> tuple[str | None, ...]:
    """Entries with the same key cannot be told apart."""
    if entry.fingerprint:
        return (entry.fingerprint,)
    return entry.message_id, entry.sha256, operation_of(entry), entry.source


def scalars(value: object) -> set[str]:
    """Returns every scalar in a JSON value, as text."""
    if isinstance(value, dict):
        value = list(value.values())
    if isinstance(value, list):
        return {scalar for item in value for scalar in scalars(item)}
    return {str(value)}


def labels(message: Message) -> set[str]:
    """Returns the values outside the body that could be an operation ID."""
    properties = message.record["properties"]
    headers = [
        value for name, value in properties.get("headers", {}).items() if not name.endswith(("-death", "-count"))
    ]
    return scalars([message.message_id, properties.get("correlation_id"), headers])


class Matcher:
    """Matches by fingerprint. An export that the script did not write has none, so it is matched by content."""

    def __init__(self, messages: list[Message], entries: list[Entry], ledger: Ledger) -> None:
        self.ledger = ledger
        self.keys = {entry.key for entry in entries}
        self.matches = {message: Match(message) for message in messages}
        self.by_fingerprint: dict[str, list[Message]] = defaultdict(list)
        self.by_content: dict[tuple[str | None, str | None], list[Message]] = defaultdict(list)
        self.operations: dict[tuple[str | None, str | None], set[str | None]] = defaultdict(set)
        for message in messages:
            self.by_fingerprint[message.fingerprint].append(message)
            self.by_content[message.message_id, message.sha256].append(message)
        for entry in entries:
            self.operations[entry.message_id, entry.sha256].add(operation_of(entry))

    def match(self, entries: list[Entry]) -> list[Match]:
        """Returns every message in queue order. No message gets two entries, and no entry two messages."""
        groups = defaultdict(list)
        for entry in entries:
            groups[copy_key(entry)].append(entry)
        doubtful = []
        for group in groups.values():
            candidates = self.candidates(group)
            if candidates is None:
                doubtful += group
            else:
                self.assign(group, candidates)
        for entry in doubtful:
            for message in self.unclaimed(self.by_content[entry.message_id, entry.sha256])[:1]:
                self.matches[message] = Match(message, entry, "ambiguous")
        exported = set(self.operations)
        edited = {it.message_id: it for it in self.matches if (it.message_id, it.sha256) not in exported}
        matched = {match.entry for match in self.matches.values()}
        for entry in entries:
            if entry.message_id and not entry.fingerprint and entry not in matched and entry.message_id in edited:
                message = edited.pop(entry.message_id)
                self.matches[message] = Match(message, entry, "body_changed")
        return list(self.matches.values())

    def unclaimed(self, messages: list[Message]) -> list[Message]:
        return [message for message in messages if self.matches[message].entry is None]

    def candidates(self, group: list[Entry]) -> list[Message] | None:
        """Returns the messages that can be these entries, or None if that would be a guess."""
        entry = group[0]
        if entry.fingerprint:
            return self.by_fingerprint[entry.fingerprint]
        key = entry.message_id, entry.sha256
        found = self.unclaimed(self.by_content[key])
        if entry.source:
            # A fanout can dead-letter equal messages from different queues.
            found = [it for it in found if not (it.origin and it.origin.queues) or self.is_from(it, entry.source)]
        if redrives := [it.redrives for it in group if isinstance(it, Planned)]:
            found = [it for it in found if self.redrives(it) <= redrives[0]]
        operation = operation_of(entry)
        # The producer sets `message_id`, so it can be missing, or shared by different operations.
        others = self.operations[key] - {operation}
        if operation is None or not found:
            is_mixed = len({it.cause for it in group}) > 1 or len(found) > len(group)
            return None if found and (others or (is_mixed and differ(found))) else found
        if labelled := [it for it in found if operation in labels(it)]:
            return [it for it in labelled if not others & labels(it)] or None
        is_in_body = any(it.encode() in found[0].body for it in (operation, json.dumps(operation)[1:-1]))
        return found if not others and (entry.message_id or is_in_body) else None

    @staticmethod
    def is_from(message: Message, source: str) -> bool:
        return message.origin is not None and source in message.origin.queues

    def redrives(self, message: Message) -> int:
        parent = self.ledger.by_lineage.get(message.lineage)
        return parent.redrive if parent else 0

    def assign(self, group: list[Entry], candidates: list[Message]) -> None:
        # A missing copy is a planned one only if another plan sent it.
        sent = min(max(0, len(group) - len(candidates)), self.sent_by_other_plans(group[0]))
        present = sorted(group, key=lambda it: not isinstance(it, Planned))[sent:][: len(candidates)]
        if any(self.redrives(it) for it in candidates):
            candidates = sorted(candidates, key=self.redrives, reverse=True)
        else:
            present.sort(key=lambda it: it.number)
        is_exact = not differ(candidates)
        rivals = () if is_exact else tuple(group)
        for entry, message in zip(present, candidates, strict=False):
            # Any copy will do for a redrive, but a held one may be confused with a later arrival.
            is_guess = not is_exact and len(candidates) > len(group) and not isinstance(entry, Planned)
            doubt = "body_changed" if entry.sha256 not in {None, message.sha256} else "ambiguous" if is_guess else None
            self.matches[message] = Match(message, entry, doubt, rivals)

    def sent_by_other_plans(self, entry: Entry) -> int:
        attempts = (
            self.ledger.by_fingerprint[entry.fingerprint] if entry.fingerprint else self.ledger.by_body[entry.sha256]
        )
        return sum(it.message_id == entry.message_id and it.entry not in self.keys for it in attempts)


def differ(messages: list[Message]) -> bool:
    return len({message.fingerprint for message in messages}) > 1


# ---- scan: One pass over the DLQ, which also finishes the deletes that a crash interrupted.

@dataclass
class Queue:
    """A DLQ with its records."""

    broker: Broker
    ledger: Ledger
    archive: Archive
    console: Console


class Scan:
    """The messages that this command has received. They stay with it until it ends."""

    def __init__(self, queue: Queue) -> None:
        self.broker, self.ledger, self.archive, self.console = queue.broker, queue.ledger, queue.archive, queue.console
        self.depth = self.broker.depth()
        self.received = 0
        # Those that are still in the DLQ, and their number by fingerprint.
        self.remaining: dict[Message, Match] = {}
        self.copies: Counter[str] = Counter()
        self.needs_attention = False

    @property
    def unseen(self) -> int:
        """How many messages were in flight elsewhere, or behind others in a FIFO group."""
        return max(0, self.depth - self.received)

    def match(self, entries: list[Entry], unsettled: list[Entry]) -> Iterator[Match]:
        """Yields each live message with its entry. On SQS, the next is received only when it is asked for."""
        if self.broker.has_unique_ids:
            by_id = {entry.message_id: entry for entry in unsettled}
            for message in self.broker.receive():
                self.add(message)
                if not self.finish_delete(message):
                    # A restored message has two IDs.
                    entry = by_id.pop(message.message_id, None) or by_id.pop(message.receipt, None)
                    is_changed = entry is not None and entry.sha256 not in {None, message.sha256}
                    self.remaining[message] = Match(message, entry, "body_changed" if is_changed else None)
                    yield self.remaining[message]
            self.close_records()
            return
        messages = [self.add(message) for message in self.broker.receive()]
        messages = [message for message in messages if not self.finish_delete(message)]
        self.close_records()
        matches = Matcher(messages, entries, self.ledger).match(unsettled)
        self.remaining.update((match.message, match) for match in matches)
        yield from matches
        # Only the final count needs what arrived meanwhile, and a failed send may have closed the connection.
        with suppress(Exception):
            self.remaining.update((message, Match(message)) for message in self.broker.receive())

    def add(self, message: Message) -> Message:
        self.received += 1
        self.copies[message.fingerprint] += 1
        self.remaining[message] = Match(message)
        return message

    def delete(self, message: Message, name: str) -> None:
        try:
            self.broker.delete(message)
        except Exception as error:
            raise RedriveError("delete_failed", operation=name, detail=error) from error
        self.copies[message.fingerprint] -= 1
        del self.remaining[message]

    def finish_delete(self, message: Message) -> bool:
        """Deletes a message that was already sent or archived, unless it could be another copy."""
        # With a stale receipt handle, even a recorded delete on SQS may have had no effect.
        is_unique, copies = self.broker.has_unique_ids, self.copies[message.fingerprint]
        for archived in self.archive.by_fingerprint[message.fingerprint][-1:]:
            if (archived.event == "archived" and copies == archived.copies) or (
                is_unique and archived.event == "removed"
            ):
                self.delete(message, archived.name)
                if archived.event == "archived":
                    self.archive.record("removed", archived)
                self.console.say("cleaned_up_archived", operation=archived.name)
                return True
        for attempt in self.ledger.by_fingerprint[message.fingerprint][-1:]:
            if attempt.event == "intent" or not (is_unique or (attempt.event == "sent" and copies >= attempt.copies)):
                continue
            # Copies with one fingerprint are equal in everything. If none is missing, the acknowledgement was lost.
            if is_unique or (message.is_dated and copies == attempt.copies):
                self.delete(message, attempt.operation_id)
                self.ledger.record_deleted(attempt)
                self.console.say("cleaned_up", operation=attempt.operation_id)
                return True
            self.warn("left_behind", operation=attempt.operation_id)
        return False

    def close_records(self) -> None:
        """Records the deletes that took effect just before a crash."""
        for attempt in self.ledger.attempts():
            if attempt.event == "sent" and self.is_gone(attempt.fingerprint, attempt.copies, attempt.operation_id):
                self.ledger.record_deleted(attempt)
        for archived in self.archive.having("archived"):
            if self.is_gone(archived.message.fingerprint, archived.copies, archived.name):
                self.archive.record("removed", archived)

    def is_gone(self, fingerprint: str, copies: int, name: str) -> bool:
        if self.copies[fingerprint] >= copies:
            return False
        if self.unseen:
            self.warn("delete_pending", operation=name)
        return not self.unseen

    def warn(self, code: str, **values: object) -> None:
        self.needs_attention = True
        self.console.warn(code, **values)


# ---- history: Finds what the ledger and the archive say about each entry of a plan.

Fate = Attempt | Archived


def own_fates(plan: Plan, queue: Queue) -> dict[Entry, Fate]:
    """Returns the entries that were sent or archived under this plan."""
    records: list[Fate] = [*queue.archive.having("archived", "removed"), *queue.ledger.attempts()]
    by_key = {record.entry: record for record in records}
    return {entry: by_key[entry.key] for entry in plan.entries if entry.key in by_key}


def unsettled_entries(plan: Plan, queue: Queue) -> list[Entry]:
    """Returns the entries that can still have a message in the DLQ."""
    own = own_fates(plan, queue)
    return [entry for entry in plan.entries if entry not in own or own[entry].event == "intent"]


def fates(plan: Plan, queue: Queue, live: Iterable[Entry | None]) -> dict[Entry, Fate]:
    """Also explains each entry that is not `live` by a record of another plan, if one fits. No record is used twice."""
    found, identity = own_fates(plan, queue), Identity(queue.ledger, queue.broker)
    sizes = Counter(map(copy_key, plan.entries))
    used, is_live = set(found.values()), set(live)
    records: dict[tuple[str | None, str | None], list[Fate]] = defaultdict(list)
    for attempt in queue.ledger.attempts():
        records[attempt.message_id, attempt.sha256].append(attempt)
    for archived in queue.archive.having("archived", "removed"):
        records[archived.message.message_id, archived.message.sha256].append(archived)

    def fits(entry: Entry, record: Fate) -> bool:
        # A record that saw more copies than the export is older than the export.
        if record in used or record.copies > sizes[copy_key(entry)]:
            return False
        if entry.fingerprint:
            return entry.fingerprint == (record if isinstance(record, Attempt) else record.message).fingerprint
        if queue.broker.has_unique_ids:
            return True
        if operation_of(entry) not in {None, record.operation_id}:
            return False
        if isinstance(record, Archived):
            origin = record.message.origin
            return not (entry.source and origin and origin.queues) or entry.source in origin.queues
        is_later = not isinstance(entry, Planned) or record.redrive > entry.redrives
        return is_later and identity.counts_for(record, entry.source)

    for entry in sorted(plan.entries, key=lambda it: not isinstance(it, Planned)):
        if entry not in found and entry not in is_live:
            record = next((it for it in records[entry.message_id, entry.sha256] if fits(entry, it)), None)
            if record:
                found[entry] = record
                used.add(record)
    return found


# ---- reconcile: Accounts for every exported message, and writes the final incident note.

STATES = ("sent", "archived", "held", "unresolved", "failed_again", "not_found", "pending")
# How far back the note lists what other plans did, since an incident can take several rounds.
RECENT_DAYS = 7
FINAL_NOTE = "incident-final.md"


@dataclass
class Account:
    state: str
    # Markdown.
    detail: str = ""


def code_span(value: object) -> str:
    """Keeps a user's text from being read as Markdown, also in a table."""
    if value is None:
        return ""
    text = printable(value).replace("|", "\\|")
    fence = "`" * (max(map(len, re.findall("`+", text)), default=0) + 1)
    return f"{fence} {text} {fence}" if "`" in text or not text else f"`{text}`"


def origin_label(message: Message) -> str | None:
    return message.origin.label if message.origin else None


def archive_reason(archived: Archived) -> str:
    return f"{code_span(archived.who)}: {code_span(archived.reason)}"


def say_retention(messages: list[Message], console: Console) -> list[str]:
    """Prints and returns a line on when the broker deletes the first of these messages, if it does."""
    first = min((it.retention_ends for it in messages if it.retention_ends), default=None)
    if first is None:
        return []
    hours = max(0, int((first - datetime.now(UTC)).total_seconds() // 3600))
    return [console.say("retention", at=rfc3339(first), hours=hours)]


class Reconciliation:
    """The export compared with the ledger, the archive and the messages that a scan found in the DLQ."""

    def __init__(self, plan: Plan, queue: Queue, scan: Scan, reasons: dict[Entry, str]) -> None:
        self.plan, self.queue, self.scan = plan, queue, scan
        identity = Identity(queue.ledger, queue.broker)
        live = {match.entry for match in scan.remaining.values()}
        strangers = [message for message, match in scan.remaining.items() if match.entry is None]
        returned = {identity.parent(message) for message in strangers}
        self.fates = fates(plan, queue, live)
        self.accounts: dict[Entry, Account] = {}
        for entry in plan.entries:
            fate = self.fates.get(entry)
            if isinstance(fate, Archived):
                account = Account("archived", archive_reason(fate))
            elif fate:
                state = "unresolved" if fate.event == "intent" else "failed_again" if fate in returned else "sent"
                account = Account(state, code_span(fate.destination))
            elif entry in live:
                reason = reasons.get(entry, entry.cause)
                state = "unresolved" if reason == "unknown_effect" else "held" if reason else "pending"
                account = Account(state, code_span(reason))
            else:
                account = Account("not_found")
            self.accounts[entry] = account
        self.counts = Counter(account.state for account in self.accounts.values())
        explained = set(self.fates.values())
        self.strangers = [message for message in strangers if identity.parent(message) not in explained]

    def report(self) -> None:
        console, scan = self.queue.console, self.scan
        counts = {state: self.counts[state] for state in STATES}
        left = len(scan.remaining) + scan.unseen
        others = len(self.strangers) + scan.unseen
        summary = [
            console.say("reconciled", total=len(self.accounts), **counts),
            console.say("queue_left" if left else "queue_empty", count=left, others=others),
            *([console.say("queue_unseen", count=scan.unseen)] if scan.unseen else []),
            *say_retention(list(scan.remaining), console),
        ]
        held = sum(account.state == "held" and entry.cause not in NOT_HELD for entry, account in self.accounts.items())
        for advice, count in (
            ("next_run", counts["pending"]),
            ("next_archive", held),
            ("next_round", others + counts["failed_again"]),
        ):
            if count:
                console.say(advice, count=count)
        path = self.plan.path.with_name(FINAL_NOTE)
        try:
            path.touch(mode=0o600)
            path.write_text(self.note(summary), encoding="utf-8")
        except OSError as error:
            scan.warn("no_note", path=path, detail=error)
        else:
            console.say("note", path=path)

    def note(self, summary: list[str]) -> str:
        text, queue = self.queue.console.text, self.queue
        facts = [text("note_time", at=rfc3339(datetime.now(UTC))), *summary]
        if queue.archive.records:
            facts.append(text("archive_path", path=code_span(queue.archive.path)))
        lines = [f"# {text('note_title', queue=code_span(queue.broker.identity))}", ""]
        lines += [*(f"- {fact}" for fact in facts), "", text("note_scope")]

        def table(heading: str, rows: list[list[str]]) -> None:
            if rows:
                lines.extend(
                    [
                        "",
                        f"## {text(heading, days=RECENT_DAYS)}: {len(rows)}",
                        "",
                        text("note_columns"),
                        "|---" * 5 + "|",
                    ]
                )
                lines.extend(f"| {' | '.join(row)} |" for row in rows)

        for state in STATES:
            table(
                f"state {state}",
                [
                    [
                        str(entry.number),
                        *map(code_span, (entry.message_id, entry.operation_id, entry.source)),
                        it.detail,
                    ]
                    for entry, it in self.accounts.items()
                    if it.state == state
                ],
            )
        table(
            "state other",
            [["", code_span(it.message_id), "", code_span(origin_label(it)), ""] for it in self.strangers],
        )
        since, own = datetime.now(UTC) - timedelta(days=RECENT_DAYS), set(self.fates.values())
        table(
            "state other_sent",
            [
                ["", *map(code_span, (it.message_id, it.operation_id, it.origin)), code_span(it.destination)]
                for it in queue.ledger.attempts()
                if it.at >= since and it not in own and it.event != "intent"
            ],
        )
        table(
            "state other_archived",
            [
                [
                    "",
                    *map(code_span, (it.message.message_id, it.operation_id, origin_label(it.message))),
                    archive_reason(it),
                ]
                for it in queue.archive.having("archived", "removed")
                if it.at >= since and it not in own
            ],
        )
        return "\n".join(lines) + "\n"


# ---- archive: The `archive` command: moves held messages from the DLQ to the archive.

def select_entries(plan: Plan, options: argparse.Namespace) -> set[Entry]:
    selected = set(plan.numbered(options.message))
    if options.held:
        selected.update(entry for entry in plan.entries if entry.cause not in NOT_HELD)
    for cause in options.cause:
        if not (found := [entry for entry in plan.entries if entry.cause == cause]):
            causes = sorted({entry.cause for entry in plan.entries if entry.cause})
            raise RedriveError("no_such_cause", cause=cause, causes=", ".join(causes) or "-")
        selected.update(found)
    for message_id in options.id:
        found = [entry for entry in plan.entries if entry.message_id == message_id]
        if len(found) != 1:
            numbers = " ".join(str(entry.number) for entry in found)
            raise RedriveError("shared_id" if found else "no_such_message", selection=message_id, numbers=numbers)
        selected.update(found)
    return selected


def check_resolved(ledger: Ledger, entry: Entry, fingerprint: str | None, lineage: str | None = None) -> None:
    """Until a send is resolved, nobody knows which copy must stay."""
    last = ledger.last(entry.operation_id or ""), *ledger.by_fingerprint[fingerprint or ""][-1:]
    parent = ledger.by_lineage.get(lineage)
    if any(attempt and attempt.event == "intent" for attempt in (*last, parent)):
        raise RefusalError("unknown_effect")


class Archiver:
    """One run of `archive`."""

    def __init__(self, plan: Plan, queue: Queue, options: argparse.Namespace) -> None:
        self.plan, self.queue, self.options = plan, queue, options
        self.selected = select_entries(plan, options)
        self.outcomes: dict[Entry, str] = {}

    def run(self) -> int:
        console = self.queue.console
        console.say("archive_path", path=self.queue.archive.path)
        scan = Scan(self.queue) if self.options.execute else None
        if scan:
            for match in scan.match(self.plan.entries, unsettled_entries(self.plan, self.queue)):
                if match.entry in self.selected:
                    self.archive(match, scan)
        earlier = fates(self.plan, self.queue, [match.entry for match in scan.remaining.values()] if scan else ())
        for entry in sorted(self.selected - set(self.outcomes), key=lambda it: it.number):
            if entry in earlier and earlier[entry].event != "intent":
                continue
            try:
                check_resolved(self.queue.ledger, entry, entry.fingerprint or entry.message_id)
                self.report(entry, "not_found" if scan else "would_archive", cause=entry.cause or "redrive")
            except RefusalError as refusal:
                self.report(entry, refusal.code)
        done = sum(outcome in {"archived", "would_archive"} for outcome in self.outcomes.values())
        refused, gone = len(self.outcomes) - done, len(self.selected) - len(self.outcomes)
        console.say("archive_summary" if scan else "archive_dry_run", count=done, earlier=gone, refused=refused)
        if scan:
            Reconciliation(self.plan, self.queue, scan, self.outcomes).report()
        return int(refused > 0 or (scan is not None and scan.needs_attention))

    def archive(self, match: Match, scan: Scan) -> None:
        message, entry, archive = match.message, match.entry, self.queue.archive
        assert entry is not None
        try:
            if match.doubt or not self.selected.issuperset(match.rivals):
                raise RefusalError(match.doubt or "ambiguous")
            check_resolved(self.queue.ledger, entry, message.fingerprint, message.lineage)
        except RefusalError as refusal:
            self.report(entry, refusal.code)
            return
        archived = archive.add(message, entry, scan.copies[message.fingerprint], self.options.who, self.options.reason)
        scan.delete(message, entry.name)
        archive.record("removed", archived)
        self.report(entry, "archived", record=archived.number)

    def report(self, entry: Entry, outcome: str, **values: object) -> None:
        self.outcomes[entry] = outcome
        self.queue.console.progress(len(self.outcomes), len(self.selected), entry.number, entry.name, outcome, **values)


# ---- arguments: The command line.

def parse_arguments(console: Console) -> argparse.Namespace:
    def between(kind: Callable[[str], float], low: float, high: float) -> Callable[[str], float]:
        def number(text: str) -> float:
            with suppress(ValueError):
                if low <= (value := kind(text)) <= high:
                    return value
            raise argparse.ArgumentTypeError(console.text("range", low=low, high=high))

        return number

    def words(text: str) -> str:
        if not text.strip():
            raise argparse.ArgumentTypeError(console.text("blank"))
        return text

    def add(target: argparse._ActionsContainer, name: str, **settings: Any) -> None:
        target.add_argument(name, help=console.text(f"help {name}"), **settings)

    parser = argparse.ArgumentParser(prog="redrive.py", description=console.text("help"), allow_abbrev=False)
    add(parser, "--lang", choices=["en", "th"])
    commands = parser.add_subparsers(dest="command", required=True)

    def command(name: str) -> argparse.ArgumentParser:
        text = console.text(f"help {name}")
        subparser = commands.add_parser(name, help=text, description=text, allow_abbrev=False)
        add(subparser, "--queue", required=True)
        add(subparser, "--state-dir", type=Path, metavar="DIR", default=os.environ.get("DLQ_LAB_STATE_DIR") or None)
        add(subparser, "--lang", choices=["en", "th"])
        sqs = subparser.add_argument_group("SQS")
        add(sqs, "--endpoint-url", metavar="URL")
        add(sqs, "--region")
        add(sqs, "--visibility-timeout", type=between(int, 1, 43200), default=300, metavar="SECONDS")
        add(sqs, "--wait", type=between(int, 0, 20), default=5, metavar="SECONDS")
        rabbitmq = subparser.add_argument_group("RabbitMQ")
        add(rabbitmq, "--amqp-url", metavar="URL")
        add(rabbitmq, "--management-url", metavar="URL")
        return subparser

    count = between(int, 1, 1_000_000_000)
    numbers = {"type": count, "action": "extend", "nargs": "+", "default": [], "metavar": "NUMBER"}
    add(command("export"), "--output", type=Path, metavar="FILE")
    run, archive, restorer, resolver = map(command, ("run", "archive", "restore", "resolve"))
    for subparser in (run, archive):
        add(subparser, "plan", type=Path, nargs="?", default=Path(__file__).parent)
        add(subparser, "--message", **numbers)
    for subparser in (run, archive, restorer):
        add(subparser, "--execute", action="store_true")
    add(run, "--rate", type=between(float, 0.01, 10_000), default=10)
    add(run, "--max", type=count, metavar="COUNT")
    add(run, "--to", metavar="QUEUE")
    add(run, "--reroute", action="append", nargs=2, default=[], metavar=("ORIGIN", "QUEUE"))
    add(run, "--returns-to", action="append", default=[], metavar="NAME")
    add(archive, "--held", action="store_true")
    add(archive, "--cause", action="append", default=[])
    add(archive, "--reason", type=words, required=True, metavar="TEXT")
    add(restorer, "--all", action="store_true")
    add(restorer, "--record", **numbers)
    for subparser in (archive, restorer):
        add(subparser, "--id", action="append", default=[])
    add(resolver, "operation")
    result = resolver.add_mutually_exclusive_group(required=True)
    add(result, "--sent", action="store_true")
    add(result, "--not-sent", action="store_true")
    add(resolver, "--source", metavar="TEXT")
    for subparser in (archive, restorer, resolver):
        add(subparser, "--who", type=words, required=True, metavar="NAME")

    options = parser.parse_args()
    selectors = {"archive": ["held", "cause", "message", "id"], "restore": ["all", "record", "id"]}
    if (names := selectors.get(options.command)) and not any(getattr(options, name) for name in names):
        commands.choices[options.command].error(console.text("select", flags=", ".join(f"--{it}" for it in names)))
    return options


# ---- export: The `export` command: saves the messages and leaves them in the DLQ.

def export(queue: Queue, output: Path | None) -> int:
    broker, console = queue.broker, queue.console
    if output and output.exists():
        raise RedriveError("output_exists", path=output)
    depth = broker.depth()
    messages = []
    for message in broker.receive():
        messages.append(message)
        if len(messages) % 1000 == 0:
            console.say("exporting", count=len(messages), depth=depth)
    lines = (json_line(message.record) for message in messages)
    if output:
        output.touch(mode=0o600, exist_ok=False)
        with output.open("wb") as file:
            file.writelines(lines)
    else:
        sys.stdout.buffer.writelines(lines)
        sys.stdout.buffer.flush()
    console.say("exported", count=len(messages))
    say_retention(messages, console)
    if len(messages) < depth:
        console.warn("incomplete", count=len(messages), depth=depth)
        console.say("incomplete_fifo" if any(it.fifo_group for it in messages) else "incomplete_in_flight")
        return 1
    return 0


# ---- management: RabbitMQ's management API, which has the policies and bindings that AMQP does not show.

# Two views of a queue, and how far each can lag with the broker's default intervals. Only statistics have sizes, and
# the policy of a classic queue.
TOTALS, STATISTICS = "?disable_stats=true&enable_queue_totals=true", ""
REFRESH_SECONDS = {TOTALS: 6, STATISTICS: 12}


def queue_setting(queue: Json, name: str) -> Any:
    """Returns a setting for which the queue's argument takes precedence over its policy."""
    return dict(queue.get("arguments") or {}).get(
        f"x-{name}", dict(queue.get("effective_policy_definition") or {}).get(name)
    )


def queue_limit(queue: Json, name: str) -> int | None:
    """Returns a limit, of which the lower applies."""
    values = (
        dict(queue.get("arguments") or {}).get(f"x-{name}"),
        dict(queue.get("effective_policy_definition") or {}).get(name),
    )
    return min((value for value in values if isinstance(value, int)), default=None)


def delivery_limit(queue: Json, version: str) -> int | Literal["unlimited", "unknown"]:
    """Returns the effective delivery limit of a queue that the management API describes."""
    if queue.get("type") == "classic":
        return "unlimited"
    policy = queue.get("effective_policy_definition")
    if queue.get("type") != "quorum" or policy is None:
        return "unknown"
    configured = [dict(queue.get("arguments", {})).get("x-delivery-limit"), dict(policy).get("delivery-limit")]
    reported = queue.get("delivery_limit")
    limits = [limit for limit in (reported, *configured) if isinstance(limit, int)]
    if version.startswith("3."):
        # RabbitMQ 3 has no default limit, and treats a negative one as 0.
        return max(min(limits), 0) if limits else "unlimited"
    # The reported limit is a statistic that lags behind the configuration, so both must agree.
    if finite := [limit for limit in limits if limit >= 0]:
        return min(finite)
    return "unlimited" if reported == "unlimited" or isinstance(reported, int) else "unknown"


class Management:
    """Reads one virtual host. It changes nothing."""

    def __init__(self, url: str, amqp_url: str, vhost: str, sleep: Callable[[float], None]) -> None:
        self.url, self.vhost, self.sleep = urlsplit(url), vhost, sleep
        login = self.url if self.url.username else urlsplit(amqp_url)
        self.login = unquote(f"{login.username or 'guest'}:{login.password or 'guest'}")
        self.cache: dict[tuple[str, ...], Any] = {}

    def get(self, *path: str, query: str = "") -> Any:
        """Returns None for what does not exist."""
        if self.url.scheme not in {"http", "https"}:
            raise RedriveError("management_url")
        root = (
            f"{self.url.scheme}://{self.url.netloc.rpartition('@')[2]}{self.url.path.rstrip('/').removesuffix('/api')}"
        )
        request = urllib.request.Request("/".join([root, "api", *(quote(part, safe="") for part in path)]) + query)
        request.add_unredirected_header("Authorization", f"Basic {base64.b64encode(self.login.encode()).decode()}")
        try:
            with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as response:
                return json.load(response)
        except (OSError, HTTPException, ValueError) as error:
            if isinstance(error, HTTPError) and error.code == 404 and len(path) > 1:
                return None
            raise RedriveError("limit_unknown", queue="/".join(path[2:]) or self.vhost, detail=error) from error

    def cached(self, kind: str, *path: str) -> Any:
        if (kind, *path) not in self.cache:
            self.cache[kind, *path] = self.get(kind, self.vhost, *path)
        return self.cache[kind, *path]

    def describe(self, name: str, is_current: Callable[[Json], bool], view: str) -> Json:
        """Waits for a refresh until `is_current` holds. Returns the queue's last description in any case."""
        deadline = time.monotonic() + REFRESH_SECONDS[view]
        while True:
            queue = dict(self.get("queues", self.vhost, name, query=view) or {})
            if not queue or is_current(queue) or time.monotonic() > deadline:
                return queue
            self.sleep(0.05)

    def queue(self, name: str) -> Json:
        """Returns a queue's settings, which are empty if it does not exist."""
        if ("queues", name) not in self.cache:
            queue = self.describe(name, lambda _: True, TOTALS)
            policy = queue.get("policy") or None

            def is_current(it: Json) -> bool:
                return "effective_policy_definition" in it and (it.get("policy") or None) == policy

            if queue and not is_current(queue) and not is_current(queue := self.describe(name, is_current, STATISTICS)):
                raise RedriveError("limit_unknown", queue=name, detail="effective_policy_definition")
            self.cache["queues", name] = queue
        return dict(self.cache["queues", name])


# ---- amqp: AMQP properties whose headers keep their wire types. pika would turn every integer or float into one type.

# The size of each fixed-size field type, by its tag. The others start with their length.
FIELD_SIZES = {
    tag: size for tags, size in {b"V": 0, b"tbB": 1, b"Uus": 2, b"Iif": 4, b"D": 5, b"LldT": 8}.items() for tag in tags
}
HAS_CONTENT_TYPE, HAS_CONTENT_ENCODING, HAS_HEADERS = 0x80, 0x40, 0x20


def wire_properties_class() -> Any:
    """Returns a class that pika passes through without decoding, and makes pika use it for deliveries."""
    from pika import spec

    class WireProperties(spec.BasicProperties):
        def __init__(self, wire: bytes = b"") -> None:
            super().__init__()
            self.wire = wire

        def decode(self, encoded: bytes, offset: int = 0) -> Any:
            self.wire = bytes(encoded[offset:])
            return self

        def encode(self) -> list[bytes]:
            return [self.wire]

    spec.props[spec.BasicProperties.INDEX] = WireProperties
    return WireProperties


def headers_offset(wire: bytes) -> int:
    offset = 2
    for flag in (HAS_CONTENT_TYPE, HAS_CONTENT_ENCODING):
        if wire[0] & flag:
            offset += 1 + wire[offset]
    return offset


def sized_end(wire: bytes, offset: int) -> int:
    return offset + 4 + int.from_bytes(wire[offset : offset + 4])


@dataclass
class Properties:
    # pika's object for everything but the headers.
    fields: Any
    # Each header's type tag and value, as they were received.
    headers: dict[bytes, bytes]

    @classmethod
    def decode(cls, wire: bytes) -> "Properties":
        from pika import spec

        headers = {}
        if wire[0] & HAS_HEADERS:
            start = headers_offset(wire)
            offset, end = start + 4, sized_end(wire, start)
            while offset < end:
                value = offset + 1 + wire[offset]
                size = FIELD_SIZES.get(wire[value])
                after = sized_end(wire, value + 1) if size is None else value + 1 + size
                headers[wire[offset + 1 : value]] = wire[value:after]
                offset = after
            wire = wire[:start] + bytes(4) + wire[end:]
        fields = spec.BasicProperties()
        fields.decode(wire)
        return cls(fields, headers)

    def encode(self) -> bytes:
        if self.headers:
            self.fields.headers = {}
        wire = b"".join(self.fields.encode())
        if not self.headers:
            return wire
        table = b"".join(bytes([len(name)]) + name + value for name, value in self.headers.items())
        start = headers_offset(wire)
        return wire[:start] + struct.pack(">I", len(table)) + table + wire[start + 4 :]

    def set(self, name: str, value: str | bytes) -> None:
        text = value.encode() if isinstance(value, str) else value
        self.headers[name.encode()] = b"S" + struct.pack(">I", len(text)) + text

    def get(self, name: bytes) -> Any:
        """Returns a header as pika decodes it, or its bytes if pika cannot, as for a timestamp in milliseconds."""
        from pika import data

        if name not in self.headers:
            return None
        try:
            return data.decode_value(self.headers[name], 0)[0]
        except (OverflowError, OSError, ValueError):
            return self.headers[name]

    def to_json(self) -> Json:
        shown = {name: value for name, value in vars(self.fields).items() if value is not None}
        if "headers" in shown:
            shown["headers"] = {name.decode(errors="backslashreplace"): self.get(name) for name in self.headers}
        return dict(to_json(shown))


# ---- rabbitmq_message: What a RabbitMQ message says about its origin, and the properties that it is published with.

# Headers that change with each receive, and those that describe a failure.
COUNTERS = ("x-delivery-count", "x-acquired-count")
BROKER_FAILURE = re.compile(rb"x-death|x-(first|last)-death-.*")
CONSUMER_FAILURE = re.compile(
    rb"x-exception-.*|x-original-(exchange|routingKey)|rbs2-(error-details|delivery-count)"
    rb"|MT-(Reason|Fault-.*)|NServiceBus\.(FailedQ|ExceptionInfo\..*)"
)
# The script's temporary exchanges start with this.
EXCHANGE_PREFIX = "dlq-lab.redrive."


@dataclass(frozen=True)
class Delivery:
    """A message as the DLQ delivered it. pika gives names that are not UTF-8 as bytes."""

    exchange: str | bytes
    routing_key: str | bytes
    properties: bytes

    def to_message(self, body: bytes, redelivered: bool = False) -> Message:
        shown = Properties.decode(self.properties).to_json()
        try:
            payload, encoding = body.decode(), "string"
        except UnicodeDecodeError:
            payload, encoding = base64.b64encode(body).decode(), "base64"
        headers = shown.get("headers", {})
        stable = {name: value for name, value in headers.items() if name not in COUNTERS}
        fingerprint = digest(body, self.exchange, self.routing_key, {**shown, "headers": stable})
        record = {
            "exchange": to_json(self.exchange),
            "routing_key": to_json(self.routing_key),
            "redelivered": redelivered,
            "properties": shown,
            "payload": payload,
            "payload_bytes": len(body),
            "payload_encoding": encoding,
            "dlq_lab": {"fingerprint": fingerprint},
        }
        redrive_id = headers.get("x-dlq-lab-redrive-id")
        return Message(
            message_id=shown.get("message_id") or None,
            body=body,
            fingerprint=fingerprint,
            record=record,
            raw=self,
            origin=origin_of(headers),
            lineage=redrive_id if isinstance(redrive_id, str) else None,
            is_dated=bool(deaths_in(headers.get("x-death"))),
        )


def deaths_in(header: Any) -> list[Json]:
    """Returns the entries of `x-death`, the newest first. Expiry in a delay queue comes last."""
    deaths = [death for death in header if isinstance(death, dict)] if isinstance(header, list) else []
    return sorted(deaths, key=lambda death: death.get("reason") == "expired")


def origin_of(headers: Json) -> Origin | None:
    deaths = deaths_in(headers.get("x-death"))
    exchange, key = headers.get("x-original-exchange"), headers.get("x-original-routingKey")
    fault_address = urlsplit(str(headers.get("MT-Fault-InputAddress", ""))).path
    named = [
        headers.get("rbs2-source-queue"),
        headers.get("NServiceBus.FailedQ"),
        unquote(fault_address.rpartition("/")[2]),
        key if exchange == "" else None,
        headers.get("x-dlq-lab-queue") if not deaths or str(exchange).startswith(EXCHANGE_PREFIX) else None,
        *(death.get("queue") for death in deaths if death.get("reason") != "expired"),
    ]
    consumed = [str(queue) for queue in named if queue]
    queues = [*consumed, *(str(death.get("queue")) for death in deaths)]
    if not consumed and key is not None:
        return Origin(f"{exchange}/{key}", frozenset(queues))
    return Origin(queues[0], frozenset(queues), is_consumer_queue=bool(consumed)) if queues else None


def is_moved_by_consumer(message: Message) -> bool:
    """Whether the consumer published it to the DLQ, so that the source queue's dead-letter route was not used."""
    headers = Properties.decode(message.raw.properties).headers
    return not message.is_dated or any(CONSUMER_FAILURE.fullmatch(name) for name in headers)


def original_route(message: Message, source: str) -> tuple[str | bytes, str | bytes]:
    """Returns the exchange and routing key with which the message reached its source queue."""
    header = Properties.decode(message.raw.properties).get
    deaths = deaths_in(header(b"x-death"))
    death = next((it for it in deaths if it.get("queue") == source), deaths[0] if deaths else {})
    died_there = death.get("queue") == source and death.get("reason") != "expired"
    if header(b"x-original-routingKey") is not None and not died_there:
        exchange, key = header(b"x-original-exchange"), header(b"x-original-routingKey")
    elif death.get("routing-keys"):
        # The other keys came from CC.
        exchange, key = death.get("exchange"), death["routing-keys"][0]
    else:
        exchange, key = message.raw.exchange, message.raw.routing_key
    is_redriven = exchange == "" or str(exchange).startswith(EXCHANGE_PREFIX)
    if is_redriven and header(b"x-dlq-lab-routing-key") is not None and header(b"x-dlq-lab-queue") in {None, source}:
        exchange, key = header(b"x-dlq-lab-exchange"), header(b"x-dlq-lab-routing-key")
    return as_name(exchange), as_name(key)


def as_name(value: object) -> str | bytes:
    return value if isinstance(value, str | bytes) else ""


def publishable(message: Message, user: str | None, keeps_cc: bool = False) -> Properties:
    """Moves to headers what would route further copies, expire the message, or make the broker refuse it."""
    properties = Properties.decode(message.raw.properties)
    headers, fields = properties.headers, properties.fields
    for name in COUNTERS:
        headers.pop(name.encode(), None)
    for routing in () if keeps_cc else (b"CC", b"BCC"):
        if routing in headers:
            headers[b"x-dlq-lab-" + routing.lower()] = headers.pop(routing)
    if fields.expiration is not None:
        properties.set("x-dlq-lab-expiration", fields.expiration)
        fields.expiration = None
    if fields.user_id not in {None, user}:
        properties.set("x-dlq-lab-user-id", fields.user_id)
        fields.user_id = None
    return properties


def redrive_properties(message: Message, user: str, queue: str, redrive_id: str) -> Properties:
    exchange, key = original_route(message, queue)
    properties = publishable(message, user)
    for name in list(properties.headers):
        if BROKER_FAILURE.fullmatch(name) or CONSUMER_FAILURE.fullmatch(name):
            del properties.headers[name]
    properties.set("x-dlq-lab-routing-key", key)
    properties.set("x-dlq-lab-exchange", exchange)
    properties.set("x-dlq-lab-queue", queue)
    properties.set("x-dlq-lab-redrive-id", redrive_id)
    return properties


# ---- publisher: Publishes to exactly one RabbitMQ queue, if that queue has room.

ACCESS_REFUSED, NOT_FOUND, PRECONDITION_FAILED = 403, 404, 406


class Publisher:
    """Keeps a message's routing key by publishing through a fanout exchange that is bound only to its queue."""

    def __init__(self, connection: Any, management: Management, dlq: str) -> None:
        self.connection, self.management, self.dlq = connection, management, dlq
        # The same in every run, so that the next run finds the exchanges that a crash left.
        self.prefix = f"{EXCHANGE_PREFIX}{digest(dlq)[:16]}."
        self.wire_properties = wire_properties_class()
        self.open_channel: Any = None
        # The exchange for each queue, or None if the user may not declare or bind it.
        self.exchanges: dict[str, str | None] = {}
        # For each queue with a byte limit: a number of ready messages, and their total size.
        self.sizes: dict[str, tuple[int, int]] = {}

    @property
    def channel(self) -> Any:
        """A refused request closes its channel, which must not be the one that holds the DLQ's messages."""
        if self.open_channel is None or not self.open_channel.is_open:
            self.open_channel = self.connection.channel()
            self.open_channel.confirm_delivery()
        return self.open_channel

    def exchange_name(self, queue: str) -> str:
        return self.prefix + digest(queue)[:16]

    def exchange(self, queue: str) -> str | None:
        from pika.exceptions import ChannelClosedByBroker

        if queue not in self.exchanges:
            name = self.exchange_name(queue)
            try:
                self.channel.exchange_delete(name)
                self.channel.exchange_declare(name, "fanout", auto_delete=True)
                self.exchanges[queue] = name
                self.channel.queue_bind(queue, name)
            except ChannelClosedByBroker as error:
                if error.reply_code != ACCESS_REFUSED:
                    raise RefusalError("send_failed", detail=error.reply_text) from error
                self.exchanges[queue] = None
        return self.exchanges[queue]

    def remove_exchanges(self) -> None:
        from pika.exceptions import AMQPError

        query = f"?page=1&page_size=500&disable_stats=true&name={self.prefix}"
        with suppress(AMQPError, RedriveError):
            for exchange in (self.management.get("exchanges", self.management.vhost, query=query) or {}).get(
                "items", []
            ):
                if exchange["name"].startswith(self.prefix):
                    self.channel.exchange_delete(exchange["name"])

    def check_room(self, name: str, size: int, held: tuple[int, int] = (0, 0)) -> None:
        """Raises if the queue would refuse or drop a message, or evict another.

        `held` is the number and size of the messages that this connection will return to it.
        """
        from pika.exceptions import ChannelClosedByBroker

        queue = self.management.queue(name)
        limits = {it: queue_limit(queue, it) for it in ("max-length", "max-length-bytes", "message-ttl", "expires")}
        if all(limit is None for limit in limits.values()):
            return
        try:
            state = self.channel.queue_declare(name, passive=True).method
        except ChannelClosedByBroker as error:
            raise RefusalError("send_failed", detail=error.reply_text) from error
        if not state.consumer_count and name != self.dlq:
            if limits["message-ttl"] == 0:
                raise RefusalError("no_consumer", queue=name, setting="message-ttl=0")
            if limits["expires"] is not None:
                raise RefusalError("no_consumer", queue=name, setting=f"expires={limits['expires']}")
        if (limit := limits["max-length"]) is not None and state.message_count + held[0] >= limit:
            raise RefusalError("queue_full", queue=name, setting=f"max-length={limit}")
        if (limit := limits["max-length-bytes"]) is not None:
            ready = self.ready_bytes(name, state.message_count, limit - size - held[1])
            if ready is None or ready + size + held[1] > limit:
                raise RefusalError("queue_full", queue=name, setting=f"max-length-bytes={limit}")

    def ready_bytes(self, name: str, count: int, room: int) -> int | None:
        """Estimates the size of a queue's `count` ready messages on the high side. Returns None if it is unknown."""

        def estimate() -> int | None:
            known_count, size = self.sizes.get(name, (0, 0))
            if count <= known_count:
                return size
            # What producers have added since is taken to be twice the average size.
            return size + 2 * (count - known_count) * size // known_count if known_count else None

        if count == 0:
            self.sizes[name] = 0, 0
        elif (size := estimate()) is None or (size > room and count != self.sizes[name][0]):
            queue = self.fresh_statistics(name)
            self.sizes[name] = queue.get("messages_ready", 0), queue.get("message_bytes_ready", 0)
        return estimate()

    def fresh_statistics(self, name: str) -> Json:
        """Waits for two refreshes, because the first may have been collected before this call."""
        samples = set()

        def is_fresh(queue: Json) -> bool:
            # An idle classic queue publishes no statistics.
            self.channel.queue_declare(name, passive=True)
            samples.add(queue.get("reductions"))
            return len(samples) > 2

        return self.management.describe(name, is_fresh, STATISTICS)

    def publish(self, queue: str, key: str | bytes, body: bytes, properties: Properties) -> None:
        """Without an exchange for the queue, this uses the default exchange, and the key becomes the queue's name."""
        from pika.exceptions import AMQPError, ChannelClosedByBroker, UnroutableError

        exchange = self.exchanges[queue]
        try:
            wire, channel = self.wire_properties(properties.encode()), self.channel
        except AMQPError as error:
            raise NotSentError(printable(error)) from error
        try:
            # The broker also confirms a message that reaches no queue; `mandatory` returns it first.
            # A nack is left as an unknown effect, because a failing queue may have stored the message.
            channel.basic_publish(exchange or "", key if exchange else queue, body, wire, mandatory=True)
        except UnroutableError as error:
            raise NotSentError("NO_ROUTE") from error
        except ChannelClosedByBroker as error:
            if error.reply_code in {ACCESS_REFUSED, NOT_FOUND, PRECONDITION_FAILED}:
                raise NotSentError(error.reply_text) from error
            raise
        if queue in self.sizes:
            count, size = self.sizes[queue]
            self.sizes[queue] = count + 1, size + len(body)


# ---- routing: Works out where RabbitMQ would dead-letter a message.

def topic_matches(pattern: str, key: str) -> bool:
    words = key.split(".") if key else []
    # How many words the parts so far can have matched.
    matched = {0}
    for part in pattern.split(".") if pattern else []:
        if part == "#":
            matched = set(range(min(matched, default=len(words) + 1), len(words) + 1))
        else:
            matched = {count + 1 for count in matched if count < len(words) and part in {"*", words[count]}}
    return len(words) in matched


def headers_match(arguments: Json, headers: Json) -> bool:
    mode = str(arguments.get("x-match", "all"))
    names = [
        name for name in arguments if name != "x-match" and (mode.endswith("-with-x") or not name.startswith("x-"))
    ]
    results = [name in headers and arguments[name] in (headers[name], None, "undefined") for name in names]
    return any(results) if mode.startswith("any") else all(results)


class Router:
    """Follows bindings as the broker's built-in exchange types do."""

    def __init__(self, management: Management, headers: Json, trusts_plugins: bool) -> None:
        """`trusts_plugins` assumes that an exchange of another type routes to all its bindings, instead of none."""
        self.management, self.headers, self.trusts_plugins = management, headers, trusts_plugins

    def after_failure(self, source: str, key: str, dlq: str) -> set[str]:
        """Returns every queue on the dead-letter route from `source`, through any retry queues."""
        found: set[str] = set()
        steps, seen = [(source, key)], {(source, key)}
        while steps:
            name, key = steps.pop()
            queue = self.management.queue(name)
            exchange, new_key = (queue_setting(queue, it) for it in ("dead-letter-exchange", "dead-letter-routing-key"))
            key = key if new_key is None else new_key
            for target in set() if exchange is None else self.route(exchange, key, set()):
                found.add(target)
                if target not in {source, dlq} and (target, key) not in seen:
                    seen.add((target, key))
                    steps.append((target, key))
        return found

    def route(self, name: str, key: str, visited: set[str]) -> set[str]:
        if name == "":
            return {key} if key and self.management.queue(key) else set()
        exchange = self.management.cached("exchanges", name)
        if not exchange or name in visited:
            return set()
        visited.add(name)
        kind = dict(exchange.get("arguments") or {}).get("x-delayed-type", exchange["type"])
        bindings = self.management.cached("exchanges", name, "bindings", "source") or []
        targets = [(it["destination_type"], it["destination"]) for it in bindings if self.matches(kind, it, key)]
        if not targets and (alternate := self.alternate(exchange)) is not None:
            targets = [("exchange", alternate)]
        return {
            queue
            for target_type, target in targets
            for queue in ([target] if target_type == "queue" else self.route(target, key, visited))
        }

    def matches(self, kind: str, binding: Json, key: str) -> bool:
        if kind == "direct":
            return bool(binding["routing_key"] == key)
        if kind == "topic":
            return topic_matches(binding["routing_key"], key)
        if kind == "headers":
            return headers_match(dict(binding.get("arguments") or {}), self.headers)
        return kind == "fanout" or self.trusts_plugins

    def alternate(self, exchange: Json) -> Any:
        name = dict(exchange.get("arguments") or {}).get("alternate-exchange")
        if name is None and exchange.get("policy"):
            # Reading a policy needs the policymaker tag. Without it, the route counts as missing.
            with suppress(RedriveError):
                policy = self.management.cached("policies", exchange["policy"]) or {}
                name = policy.get("definition", {}).get("alternate-exchange")
        return name


# ---- rabbitmq: A RabbitMQ classic or quorum queue.

class RabbitMq:
    """A connection to one RabbitMQ queue."""

    has_unique_ids = False

    def __init__(self, options: argparse.Namespace, console: Console, stack: ExitStack) -> None:
        import pika

        amqp_url = options.amqp_url or os.environ.get("DLQ_LAB_AMQP_URL", "")
        url = urlsplit(amqp_url)
        if url.scheme not in {"amqp", "amqps"} or not url.hostname:
            raise RedriveError("amqp_url")
        parameters = pika.URLParameters(amqp_url)
        parameters.blocked_connection_timeout = TIMEOUT_SECONDS
        self.options, self.console = options, console
        self.user = unquote(url.username or "guest")
        self.queue: str = options.queue
        vhost = parameters.virtual_host
        # Its replacement is only needed for pika 2, which the dependency range excludes.
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            self.connection = pika.BlockingConnection(parameters)
        self.management = Management(options.management_url or "", amqp_url, vhost, self.sleep)
        self.publisher = Publisher(self.connection, self.management, self.queue)
        stack.callback(self.close)
        self.channel = self.connection.channel()
        self.channel.queue_declare(self.queue, passive=True)
        # No host is part of the identity: a cluster has many addresses, and its name can change.
        self.identity = f"rabbitmq:{quote(vhost, safe='')}:{quote(self.queue, safe='')}"
        server = self.connection._impl.server_properties or {}  # pika has no public accessor.
        self.cluster: str | None = server.get("cluster_name")
        self.version = str(server.get("version"))
        # The body size of each unacknowledged message, by its delivery tag.
        self.held: dict[int, int] = {}
        self.originals: dict[str, Delivery] = {}

    def close(self) -> None:
        from pika.exceptions import AMQPError

        if getattr(self.options, "execute", False):
            self.publisher.remove_exchanges()
        # However the connection ends, the broker requeues what was not acknowledged.
        with suppress(AMQPError):
            self.connection.close()

    def check_readable(self) -> None:
        cluster = self.management.get("overview").get("cluster_name")
        if cluster != self.cluster:
            raise RedriveError("wrong_cluster", amqp=self.cluster, management=cluster)
        queue = self.management.describe(self.queue, lambda _: True, TOTALS)
        if queue.get("type") == "quorum" and delivery_limit(queue, self.version) == "unknown":
            queue = self.management.describe(self.queue, lambda it: "effective_policy_definition" in it, STATISTICS)
        limit = delivery_limit(queue, self.version)
        if limit == "unknown":
            raise RedriveError("limit_unknown", queue=self.queue, detail=f"type={queue.get('type')}")
        if limit != "unlimited":
            raise RedriveError("delivery_limit", queue=self.queue, limit=limit)

    def ready(self) -> int:
        return int(self.channel.queue_declare(self.queue, passive=True).method.message_count or 0)

    def depth(self) -> int:
        # AMQP counts only ready messages. A quorum queue's totals lag, also behind this script's previous command.
        queue = self.management.describe(self.queue, lambda it: it.get("messages", 0) <= self.ready(), TOTALS)
        return self.ready() + int(queue.get("messages_unacknowledged", 0))

    def receive(self) -> list[Message]:
        messages: list[Message] = []
        while True:
            method, properties, body = self.channel.basic_get(self.queue)
            if method is None:
                return messages
            delivery = Delivery(method.exchange or "", method.routing_key or "", vars(properties)["wire"])
            message = delivery.to_message(body or b"", bool(method.redelivered))
            is_ours = method.exchange in {"", self.publisher.exchange_name(self.queue)}
            if self.originals and is_ours and (original := self.originals.get(self.content(message))):
                message = original.to_message(message.body)
            message.receipt = method.delivery_tag
            self.held[message.receipt] = len(message.body)
            messages.append(message)

    def delete(self, message: Message) -> None:
        self.channel.basic_ack(message.receipt)
        # An acknowledgement has no reply. This round trip shows that the broker has read it.
        self.ready()
        del self.held[message.receipt]

    def queue_name(self, address: str | None) -> str | None:
        return address

    def destination(self, queue: str) -> str:
        if queue == self.queue:
            raise RedriveError("same_queue", queue=queue)
        self.publisher.channel.queue_declare(queue, passive=True)
        return queue

    def source_queues(self) -> list[str]:
        # A message that the broker dead-lettered always names its source.
        return []

    def check_send(self, destination: str, message: Message | None) -> None:
        self.publisher.check_room(destination, len(message.body) if message else 0)
        if message is None:
            return
        key = str(to_json(original_route(message, destination)[1]))
        # The broker adds these headers before it routes the message.
        headers = redrive_properties(message, self.user, destination, "").to_json()["headers"]
        headers |= {
            name: value for name, value in message.record["properties"].get("headers", {}).items() if "-death-" in name
        }
        dlqs = {self.queue, *self.options.returns_to}
        is_automatic = not is_moved_by_consumer(message)
        route = Router(self.management, headers, trusts_plugins=True).after_failure(destination, key, self.queue)
        # A route back to the source queue is a retry loop, which the consumer ends.
        if is_automatic and not route & {*dlqs, destination}:
            raise RefusalError("no_return_route", queue=destination, key=key, found=", ".join(sorted(route)) or "-")
        if self.publisher.exchange(destination) or key == destination:
            return
        has_fixed_key = queue_setting(self.management.queue(destination), "dead-letter-routing-key") is not None
        changed = Router(self.management, headers, trusts_plugins=False).after_failure(
            destination, destination, self.queue
        )
        if not (is_automatic and (has_fixed_key or (changed == route and route & dlqs))):
            raise RefusalError("key_needed", queue=destination, key=key)
        self.console.warn("key_changes", queue=destination)

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        properties = redrive_properties(message, self.user, destination, redrive_id)
        self.publisher.publish(destination, original_route(message, destination)[1], message.body, properties)
        return None

    def serialize(self, message: Message) -> Json:
        names = {name: getattr(message.raw, name) for name in ("exchange", "routing_key")}
        parts = {name: value.encode() if isinstance(value, str) else value for name, value in names.items()}
        return dict(to_json({**parts, "properties": message.raw.properties, "body": message.body}))

    def deserialize(self, saved: Json) -> Message:
        def name(key: str) -> str | bytes:
            value = base64.b64decode(saved[key], validate=True)
            with suppress(UnicodeDecodeError):
                return value.decode()
            return value

        properties, body = (base64.b64decode(saved[key], validate=True) for key in ("properties", "body"))
        return Delivery(name("exchange"), name("routing_key"), properties).to_message(body)

    def content(self, message: Message) -> str:
        properties = publishable(message, user=None)
        # The broker may sort the headers, and drop an empty table.
        headers = sorted(properties.headers.items())
        return digest(message.body, headers, replace(properties, headers={}).to_json() | {"headers": None})

    def restore(self, message: Message, token: str) -> str | None:
        self.publisher.check_room(self.queue, len(message.body), (len(self.held), sum(self.held.values())))
        # A fanout exchange ignores CC.
        properties = publishable(message, self.user, keeps_cc=self.publisher.exchange(self.queue) is not None)
        self.publisher.publish(self.queue, message.raw.routing_key, message.body, properties)
        return None

    def remember_restored(self, original: Message, new_id: str | None) -> None:
        self.originals[self.content(original)] = original.raw

    def sleep(self, seconds: float) -> None:
        from pika.exceptions import ChannelClosedByBroker

        deadline = time.monotonic() + seconds
        while True:
            try:
                self.connection.sleep(max(0, deadline - time.monotonic()))  # Keeps heartbeats going.
                return
            except ChannelClosedByBroker:
                # pika raises a refusal on the publisher's channel here a second time.
                if not self.channel.is_open:
                    raise


# ---- resolve: The `resolve` command: records the result of a send whose effect is unknown.

def resolve(queue: Queue, options: argparse.Namespace) -> int:
    attempt = queue.ledger.last(options.operation)
    if attempt is None or attempt.event != "intent":
        raise RedriveError("nothing_to_resolve", operation=options.operation)
    queue.ledger.record(
        "sent" if options.sent else "failed",
        attempt.operation_id,
        attempt.redrive,
        resolved_by=options.who,
        source=options.source,
    )
    queue.console.say("resolved_sent" if options.sent else "resolved_not_sent", operation=options.operation)
    return 0


# ---- restore: The `restore` command: puts archived messages back into the DLQ.

def select_archived(archive: Archive, options: argparse.Namespace) -> list[Archived]:
    """Returns the selected messages that are still archived. An interrupted restore is always finished."""
    numbers, ids = set(options.record), set(options.id)
    unknown = (numbers - {it.number for it in archive.records}) | (
        ids - {it.message.message_id for it in archive.records}
    )
    if unknown:
        raise RedriveError("no_such_record", selection=min(map(str, unknown)))
    chosen = archive.having("archived", "removed")
    chosen = [it for it in chosen if options.all or it.number in numbers or it.message.message_id in ids]
    return archive.having("restoring") + chosen


def restore(queue: Queue, options: argparse.Namespace) -> int:
    broker, archive, console = queue.broker, queue.archive, queue.console
    console.say("archive_path", path=archive.path)
    selected = select_archived(archive, options)

    def report(archived: Archived, outcome: str, **values: object) -> None:
        console.say(
            "record",
            number=archived.number,
            operation=archived.name,
            outcome=outcome,
            text=console.text(outcome, **values),
        )

    if not options.execute:
        for archived in selected:
            report(archived, "would_restore", who=archived.who, reason=archived.reason)
        console.say("restore_dry_run", count=len(selected))
        return 0
    scan = Scan(queue)
    equal: dict[str, list[Message]] = defaultdict(list)
    for match in scan.match([], []):
        equal[broker.content(match.message)].append(match.message)
    counts = {content: len(messages) for content, messages in equal.items()}
    restored = 0
    for archived in selected:
        content = broker.content(archived.message)
        try:
            if archived.event == "restoring" and counts.get(content, 0) > archived.copies:
                newest = max(equal[content], key=lambda it: it.sent_at.timestamp() if it.sent_at else 0)
                archive.record("restored", archived, sent_id=newest.receipt if broker.has_unique_ids else None)
            else:
                send_back(queue, archived, counts.get(content, 0), scan, options)
                counts[content] = counts.get(content, 0) + 1
        except RefusalError as refusal:
            report(archived, refusal.code, **refusal.values)
        else:
            restored += 1
            report(archived, "restored")
    console.say("restore_summary", count=restored, refused=len(selected) - restored)
    return int(restored < len(selected) or scan.needs_attention)


def send_back(queue: Queue, archived: Archived, copies: int, scan: Scan, options: argparse.Namespace) -> None:
    """`copies` counts the equal messages in the DLQ, so that a later run can tell whether this one arrived."""
    archive = queue.archive
    # A FIFO queue hides messages behind others, and discards a repeated send by itself.
    may_be_in_flight = archived.event == "restoring" and scan.unseen and not archived.message.fifo_group
    if archived.event == "archived" or may_be_in_flight:
        raise RefusalError("in_flight")
    if archived.event == "restoring":
        archive.record("removed", archived)
    archive.record("restoring", archived, who=options.who, copies=copies)
    try:
        sent_id = queue.broker.restore(archived.message, digest(archive.path.name, archived.number, archived.entry))
    except (NotSentError, RefusalError) as error:
        archive.record("removed", archived)
        raise error if isinstance(error, RefusalError) else RefusalError("restore_failed", detail=error) from None
    archive.record("restored", archived, sent_id=sent_id)


# ---- destinations: Chooses the queue that each planned message goes back to.

class Destinations:
    """A message goes to its own source queue. `--to` names a missing one, and `--reroute` replaces one."""

    def __init__(self, broker: Broker, to: str | None, reroutes: list[list[str]]) -> None:
        self.broker, self.to = broker, to
        self.reroutes = {self.name(origin): queue for origin, queue in reroutes}
        self.addresses: dict[str, str] = {}

    def name(self, queue: str) -> str:
        return self.broker.queue_name(queue) or queue

    def address(self, queue: str) -> str:
        if queue not in self.addresses:
            try:
                self.addresses[queue] = self.broker.destination(queue)
            except RedriveError:
                raise
            except Exception as error:
                raise RedriveError("bad_source", queue=queue, detail=error) from error
        return self.addresses[queue]

    def check_plan(self, entries: list[Planned]) -> None:
        """Raises unless every queue that the plan or the options name can be reached."""
        for queue in self.reroutes.values():
            self.address(queue)
        is_to_needed = any(entry.source is None for entry in entries)
        for entry in entries:
            address = self.of_entry(entry)
            if address is None and not self.reroutes:
                raise RedriveError("no_source", number=entry.number)
            if self.to and not is_to_needed and self.address(self.to) != address:
                raise RedriveError("other_source", number=entry.number, queue=entry.source)

    def check_origins(self, messages: list[Message]) -> None:
        """Raises if `--to` would collect the messages of several queues. Their entries name no source."""
        origins = {self.name(it.origin.label) if it.origin else "?" for it in messages} - set(self.reroutes)
        if len(origins) > 1:
            raise RedriveError("mixed_origins", origins=", ".join(sorted(origins)[:20]))

    def of_entry(self, entry: Planned) -> str | None:
        queue = self.reroutes.get(self.name(entry.source), entry.source) if entry.source else self.to
        return self.address(queue) if queue else None

    def of_message(self, entry: Planned, message: Message, is_selected: bool) -> str:
        """`is_selected` says that the operator named this message by its number."""
        origin = message.origin
        if not entry.source and origin and (queue := self.reroutes.get(self.name(origin.label))):
            return self.address(queue)
        address = self.of_entry(entry)
        if address is None:
            raise RefusalError("no_source", number=entry.number)
        if origin and (origin.queues if entry.source else origin.is_consumer_queue):
            if self.name(entry.source or address) not in map(self.name, origin.queues):
                raise RefusalError("other_source", number=entry.number, queue=origin.label)
        elif not (origin or entry.source or is_selected) and len(sources := self.broker.source_queues()) > 1:
            raise RedriveError("mixed_origins", origins=", ".join(map(self.name, sources[:20])))
        return address


# ---- run: The `run` command: redrives a plan.

class Redrive:
    """One run of a plan."""

    def __init__(self, plan: Plan, queue: Queue, options: argparse.Namespace) -> None:
        self.plan, self.queue, self.options = plan, queue, options
        self.broker, self.ledger, self.console = queue.broker, queue.ledger, queue.console
        self.identity = Identity(queue.ledger, queue.broker)
        self.destinations = Destinations(queue.broker, options.to, options.reroute)
        chosen = plan.numbered(options.message) if options.message else plan.entries
        self.selected = {entry: None for entry in chosen if isinstance(entry, Planned)}
        self.outcomes: dict[Entry, str] = {}
        self.sends = 0
        self.next_send = 0.0
        self.is_stopped = False
        self.needs_attention = False

    def run(self) -> int:
        if self.plan.manual:
            self.warn("unsupported", count=self.plan.manual)
        for entry in self.plan.numbered(self.options.message):
            if entry not in self.selected:
                self.warn("not_planned", number=entry.number)
        self.report_fates(own_fates(self.plan, self.queue))
        earlier = fates(self.plan, self.queue, live=())
        self.destinations.check_plan([entry for entry in self.pending() if entry not in earlier])
        if not self.options.execute:
            self.report_fates(earlier)
            self.preview(earlier)
            self.summarize("dry_run", held=len([it for it in self.plan.entries if it.cause and it not in earlier]))
            return int(self.needs_attention)
        scan = Scan(self.queue)
        try:
            self.execute(scan)
        finally:
            held = [match.entry for match in scan.remaining.values() if match.entry and match.entry.cause]
            self.summarize("summary", held=len(held))
        Reconciliation(self.plan, self.queue, scan, self.outcomes).report()
        return int(self.needs_attention or scan.needs_attention)

    def pending(self) -> list[Planned]:
        return [entry for entry in self.selected if entry not in self.outcomes]

    def report_fates(self, found: dict[Entry, Fate]) -> None:
        for entry in self.pending():
            if isinstance(fate := found.get(entry), Archived):
                self.report(entry, "was_archived", who=fate.who)
            elif fate:
                self.report(entry, "unknown_effect" if fate.event == "intent" else "already_sent")

    def check(self, entry: Planned, destination: str | None, message: Message | None) -> None:
        self.identity.check(entry, destination, message)
        if destination:
            self.broker.check_send(destination, message)
        # Last, because the other checks can wait for the broker.
        if datetime.now(UTC) >= entry.deadline:
            raise RefusalError("expired")

    def preview(self, earlier: dict[Entry, Fate]) -> None:
        blockers: dict[str | None, Entry] = {}
        for entry in self.plan.entries:
            if self.sends == self.options.max:
                return
            if isinstance(entry, Planned) and entry in self.selected and entry not in self.outcomes:
                if blocker := blockers.get(entry.fifo_group):
                    self.report(entry, "blocked", blocker=blocker.message_id)
                    self.warn("blocks_group", blocker=blocker.message_id, group=entry.fifo_group, number=blocker.number)
                else:
                    self.preview_send(entry)
            is_gone = entry in earlier and earlier[entry].event != "intent"
            if entry.fifo_group and not is_gone and self.outcomes.get(entry) != "would_send":
                blockers.setdefault(entry.fifo_group, entry)

    def preview_send(self, entry: Planned) -> None:
        destination = self.destinations.of_entry(entry)
        try:
            self.check(entry, destination, None)
        except RefusalError as refusal:
            self.report(entry, refusal.code, **refusal.values)
        else:
            self.sends += 1
            self.report(entry, "would_send", queue=destination or "--reroute")

    def execute(self, scan: Scan) -> None:
        # The first message that stays in each FIFO group.
        blockers: dict[str | None, Match] = {}
        for index, match in enumerate(scan.match(self.plan.entries, unsettled_entries(self.plan, self.queue))):
            if index == 0:
                unnamed = {entry for entry in self.pending() if entry.source is None}
                self.destinations.check_origins([it.message for it in scan.remaining.values() if it.entry in unnamed])
            message, entry = match.message, match.entry
            if isinstance(entry, Planned) and entry in self.selected and entry not in self.outcomes:
                if blocker := blockers.get(message.fifo_group):
                    self.report(entry, "blocked", blocker=blocker.message.message_id)
                    self.warn_blocker(blocker)
                elif match.doubt:
                    self.report(entry, match.doubt)
                elif not self.is_stopped:
                    self.redrive(entry, message, scan)
            if message.fifo_group and message in scan.remaining and not self.is_stopped:
                blockers.setdefault(message.fifo_group, match)
        live = {match.entry for match in scan.remaining.values()}
        self.report_fates(fates(self.plan, self.queue, live))
        missing = [entry for entry in self.pending() if entry not in live and not self.is_stopped]
        for entry in missing:
            self.report(entry, "not_found")
        for blocker in blockers.values() if missing and scan.unseen else ():
            self.warn_blocker(blocker)

    def redrive(self, entry: Planned, message: Message, scan: Scan) -> None:
        # Wait first, so that the deadline cannot pass between the check and the send.
        self.broker.sleep(max(0, self.next_send - time.monotonic()))
        try:
            destination = self.destinations.of_message(entry, message, bool(self.options.message))
            self.check(entry, destination, message)
        except RefusalError as refusal:
            self.report(entry, refusal.code, **refusal.values)
            return
        self.next_send = time.monotonic() + 1 / self.options.rate
        self.sends += 1
        self.is_stopped = self.sends == self.options.max
        operation = self.identity.operation(entry, message) or self.identity.new_operation(message)
        redrive = entry.redrives + 1
        # Differs for each redrive of a message, and is the same for each attempt at one redrive.
        copy = operation if entry.idempotent_consumer else message.fingerprint
        redrive_id = digest(self.broker.identity, copy, redrive)
        self.ledger.record(
            "intent",
            operation,
            redrive,
            entry=entry.key,
            message_id=message.message_id,
            sha256=message.sha256,
            fingerprint=message.fingerprint,
            copies=scan.copies[message.fingerprint],
            origin=entry.source,
            destination=destination,
            redrive_id=redrive_id,
        )
        try:
            sent_id = self.broker.send(message, destination, redrive_id)
        except NotSentError as error:
            self.ledger.record("failed", operation, redrive, error=str(error))
            self.report(entry, "send_failed", detail=error)
        except Exception as error:
            self.is_stopped = True
            self.report(entry, "unconfirmed", detail=error)
        else:
            self.ledger.record("sent", operation, redrive, sent_id=sent_id)
            self.report(entry, "sent", queue=destination)
            scan.delete(message, operation)
            self.ledger.record_deleted(self.ledger.by_operation[operation][-1])

    def report(self, entry: Entry, outcome: str, **values: object) -> None:
        self.outcomes[entry] = outcome
        if outcome != "already_sent":
            self.console.progress(len(self.outcomes), len(self.selected), entry.number, entry.name, outcome, **values)

    def warn_blocker(self, blocker: Match) -> None:
        code = "blocks_group" if blocker.entry else "blocks_group_unexported"
        number = blocker.entry.number if blocker.entry else None
        self.warn(code, blocker=blocker.message.message_id, group=blocker.message.fifo_group, number=number)

    def warn(self, code: str, **values: object) -> None:
        self.needs_attention = True
        self.console.warn(code, **values)

    def summarize(self, code: str, held: int) -> None:
        """`held` counts the messages that the plan does not redrive."""
        for attempt in self.ledger.attempts():
            if attempt.event == "intent":
                self.warn(
                    "unresolved", operation=attempt.operation_id, at=rfc3339(attempt.at), queue=attempt.destination
                )
        counts = Counter(self.outcomes.values())
        sent, earlier = counts["sent"] + counts["would_send"], counts["already_sent"]
        self.needs_attention |= counts.total() > sent + earlier
        refused = counts.total() - sent - earlier - counts["was_archived"] - counts["not_found"]
        self.console.say(code, sent=sent, earlier=earlier, held=held + refused, remaining=len(self.pending()))


# ---- sqs: Amazon SQS, standard or FIFO.

def sent_at(record: Json) -> datetime:
    return datetime.fromtimestamp(int(record["Attributes"]["SentTimestamp"]) / 1000, UTC)


class Sqs:
    """A connection to one SQS queue."""

    BATCH = 10
    # Even a long poll can be empty while the queue is not.
    MAX_EMPTY_POLLS = 3
    has_unique_ids = True

    def __init__(self, options: argparse.Namespace, console: Console, stack: ExitStack) -> None:
        import boto3
        from botocore.config import Config

        self.options, self.console = options, console
        url = urlsplit(options.queue)
        endpoint = options.endpoint_url or (f"{url.scheme}://{url.netloc}" if url.netloc else None)
        region = re.search(r"(?:sqs(?:-fips)?[.:]|//)([a-z]+(?:-[a-z]+)+-\d+)[.:]", options.queue)
        session = boto3.Session(region_name=options.region or (region[1] if region else None))

        def client(attempts: int) -> Any:
            config = Config(
                retries={"mode": "standard", "total_max_attempts": attempts},
                connect_timeout=TIMEOUT_SECONDS,
                read_timeout=TIMEOUT_SECONDS,
            )
            return session.client("sqs", endpoint_url=endpoint, config=config)

        self.client = client(attempts=3)
        # By default, boto3 repeats a request whose response is lost. That would send twice.
        self.sender = client(attempts=1)
        self.queues: dict[str, Json] = {}
        self.url = self.describe(options.queue)
        self.attributes = self.queues[self.url]
        self.identity: str = self.attributes["QueueArn"]
        self.cluster: str | None = None
        # The latest receipt handle of each message that this connection holds; only that one is valid.
        self.handles: dict[str, str] = {}
        self.originals: dict[str | None, Json] = {}
        self.sources: list[str] | None = None
        stack.callback(self.release)

    def describe(self, queue: str) -> str:
        """Returns the URL of a queue, given its URL, ARN or name, and keeps its attributes."""
        arn = re.fullmatch(r"arn:[^:]+:sqs:[^:]+:(\d+):(.+)", queue)
        if arn:
            url = self.client.get_queue_url(QueueName=arn[2], QueueOwnerAWSAccountId=arn[1])["QueueUrl"]
        elif "://" in queue:
            url = queue.rstrip("/")
        else:
            url = self.client.get_queue_url(QueueName=queue)["QueueUrl"]
        attributes = self.client.get_queue_attributes(QueueUrl=url, AttributeNames=["All"])["Attributes"]
        if arn and attributes["QueueArn"] != queue:
            raise RedriveError("wrong_region", queue=queue, found=attributes["QueueArn"])
        self.queues[url] = attributes
        return str(url)

    def check_readable(self) -> None:
        if self.attributes.get("RedrivePolicy"):
            raise RedriveError("redrive_policy", queue=self.identity)

    def depth(self) -> int:
        states = "", "NotVisible", "Delayed"
        return sum(int(self.attributes.get(f"ApproximateNumberOfMessages{state}", 0)) for state in states)

    def receive(self) -> Iterator[Message]:
        seen: set[str] = set()
        repeats = empty_polls = 0
        # Held messages reappear after their visibility timeout, so the queue may never look empty.
        while repeats <= 2 * len(seen):
            batch = self.client.receive_message(
                QueueUrl=self.url,
                MaxNumberOfMessages=self.BATCH,
                MessageSystemAttributeNames=["All"],
                MessageAttributeNames=["All"],
                VisibilityTimeout=self.options.visibility_timeout,
                WaitTimeSeconds=self.options.wait,
            ).get("Messages", [])
            empty_polls = 0 if batch else empty_polls + 1
            if empty_polls > (self.MAX_EMPTY_POLLS if len(seen) < self.depth() else 0):
                return
            self.handles.update((raw["MessageId"], raw.pop("ReceiptHandle")) for raw in batch)
            for raw in batch:
                if raw["MessageId"] in seen:
                    repeats += 1
                    continue
                seen.add(raw["MessageId"])
                repeats = 0
                yield self.received(to_json(raw))

    def received(self, record: Json) -> Message:
        live_id = record["MessageId"]
        ends = sent_at(record) + timedelta(seconds=int(self.attributes["MessageRetentionPeriod"]))
        if original := self.originals.get(live_id):
            record |= {"MessageId": original["MessageId"], "Attributes": original["Attributes"]}
        message = self.deserialize(record | {"dlq_lab": {"retention_ends": rfc3339(ends)}})
        message.receipt, message.retention_ends = live_id, ends
        return message

    def serialize(self, message: Message) -> Json:
        return message.record

    def deserialize(self, saved: Json) -> Message:
        message_id, system = saved["MessageId"], saved["Attributes"]
        source = system.get("DeadLetterQueueSourceArn")
        return Message(
            message_id=message_id,
            body=saved["Body"].encode(),
            fingerprint=message_id,
            record=saved,
            raw=None,
            origin=Origin(source, frozenset([source]), is_consumer_queue=True) if source else None,
            lineage=message_id,
            sent_at=sent_at(saved),
            fifo_group=system["MessageGroupId"] if self.identity.endswith(".fifo") else None,
        )

    def delete(self, message: Message) -> None:
        self.client.delete_message(QueueUrl=self.url, ReceiptHandle=self.handles[message.receipt])
        del self.handles[message.receipt]

    def queue_name(self, address: str | None) -> str | None:
        # A source queue is in the account and region of its DLQ.
        found = re.fullmatch(r"(?:arn:[^:]+:sqs:[^:]+:\d+:|https?://[^?#]+/)([\w.-]+)/?", address or "")
        return found[1] if found else None

    def destination(self, queue: str) -> str:
        url = self.describe(queue)
        if self.queues[url]["QueueArn"] == self.identity:
            raise RedriveError("same_queue", queue=queue)
        return url

    def source_queues(self) -> list[str]:
        from botocore.exceptions import ClientError

        if self.sources is None:
            self.sources = []
            # The permission is optional: SQS names the source of each message that it moved itself.
            with suppress(ClientError):
                self.sources = self.client.list_dead_letter_source_queues(QueueUrl=self.url).get("queueUrls", [])
        return self.sources

    def check_send(self, destination: str, message: Message | None) -> None:
        if self.identity.endswith(".fifo") != destination.endswith(".fifo") and message and message.origin:
            raise RefusalError("queue_type", queue=destination)
        policy = self.queues[destination].get("RedrivePolicy", "").replace("\\/", "/")
        if f'"{self.identity}"' in policy or any(f':{name}"' in policy for name in self.options.returns_to):
            return
        # A message without a source was put in the DLQ by its consumer, which can do so again.
        if message and message.origin:
            raise RefusalError("no_redrive_policy", queue=destination)
        self.console.warn("check_redrive_policy", queue=destination)

    def request(self, message: Message) -> Json:
        system = message.record["Attributes"]
        request: Json = {"MessageBody": message.record["Body"]}
        for name, attribute in message.record.get("MessageAttributes", {}).items():
            value = {key: attribute[key] for key in ("DataType", "StringValue") if key in attribute}
            if "BinaryValue" in attribute:
                value["BinaryValue"] = base64.b64decode(attribute["BinaryValue"])
            request.setdefault("MessageAttributes", {})[name] = value
        if trace := system.get("AWSTraceHeader"):
            request["MessageSystemAttributes"] = {"AWSTraceHeader": {"DataType": "String", "StringValue": trace}}
        if group := system.get("MessageGroupId"):
            request["MessageGroupId"] = group
        return request

    def send(self, message: Message, destination: str, redrive_id: str) -> str | None:
        from botocore import exceptions

        request = self.request(message)
        if destination.endswith(".fifo"):
            # For five minutes, SQS confirms and discards a message with a known deduplication ID.
            request["MessageDeduplicationId"] = redrive_id
        try:
            return str(self.sender.send_message(QueueUrl=destination, **request)["MessageId"])
        except exceptions.ClientError as error:
            if error.response["ResponseMetadata"]["HTTPStatusCode"] in {400, 401, 403, 404, 413, 429}:
                raise NotSentError(error) from error
            raise
        except (
            exceptions.ConnectTimeoutError,
            exceptions.EndpointConnectionError,
            exceptions.ParamValidationError,
        ) as error:
            raise NotSentError(error) from error

    def content(self, message: Message) -> str:
        return digest(self.request(message))

    def restore(self, message: Message, token: str) -> str | None:
        return self.send(message, self.url, token)

    def remember_restored(self, original: Message, new_id: str | None) -> None:
        self.originals[new_id] = original.record

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def release(self) -> None:
        """Makes held messages visible now. If this fails, the visibility timeout does it later."""
        from botocore.exceptions import BotoCoreError, ClientError

        entries = [
            {"Id": str(index), "ReceiptHandle": handle, "VisibilityTimeout": 0}
            for index, handle in enumerate(self.handles.values())
        ]
        with suppress(BotoCoreError, ClientError):
            for start in range(0, len(entries), self.BATCH):
                batch = entries[start : start + self.BATCH]
                self.client.change_message_visibility_batch(QueueUrl=self.url, Entries=batch)


# ---- __main__: The entry point.

def dispatch(options: argparse.Namespace, console: Console) -> int:
    is_rabbitmq = options.amqp_url is not None or options.management_url is not None
    plan = Plan(options.plan, "rabbitmq" if is_rabbitmq else "sqs") if "plan" in options else None
    if options.command == "run" and plan and plan.manual and not plan.planned:
        raise RedriveError("unsupported", count=plan.manual)
    directory = options.state_dir or Path.home() / ".dlq-lab" / "ledgers"
    # The connection closes first, so held messages are back in the queue when the lock is released.
    with ExitStack() as files, ExitStack() as connection:
        broker: Broker = RabbitMq(options, console, connection) if is_rabbitmq else Sqs(options, console, connection)
        ledger = Ledger(directory.expanduser().absolute(), broker, files)
        console.say("ledger", path=ledger.path)
        if ledger.cluster != broker.cluster:
            console.warn("shared_ledger", recorded=ledger.cluster, cluster=broker.cluster)
        queue = Queue(broker, ledger, Archive(ledger, broker, files), console)
        if options.command == "resolve":
            return resolve(queue, options)
        broker.check_readable()
        if options.command == "restore":
            return restore(queue, options)
        # Until then, the restored message would look new, with no age and no redrives.
        for archived in queue.archive.having("restoring"):
            raise RedriveError("restore_pending", number=archived.number)
        if plan is None:
            return export(queue, options.output)
        return Redrive(plan, queue, options).run() if options.command == "run" else Archiver(plan, queue, options).run()


def main() -> int:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    language = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    language.add_argument("--lang", default="en")
    console = Console(language.parse_known_args()[0].lang)
    options = parse_arguments(console)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        return dispatch(options, console)
    except KeyboardInterrupt:
        console.warn("interrupted")
        return 130
    except RedriveError as error:
        console.warn(error.code, **error.values)
    except ModuleNotFoundError as error:
        console.warn("dependency", name=error.name)
    except Exception as error:
        console.warn("stopped", kind=type(error).__name__, detail=error)
    return 2


if __name__ == "__main__":
    sys.exit(main())
