"""Every sentence, in English and Thai."""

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
        "ส่งแล้ว: {sent} ส่งไปก่อนหน้านี้: {earlier} ถูก Hold: {held} คงเหลือ: {remaining}",
    ),
    "dry_run": (
        "Would send: {sent}. Sent earlier: {earlier}. Held: {held}. Remaining: {remaining}. This dry run received "
        "and sent nothing. Add --execute to redrive.",
        "จะส่ง: {sent} ส่งไปก่อนหน้านี้: {earlier} ถูก Hold: {held} คงเหลือ: {remaining} นี่คือ dry run จึงไม่ได้รับหรือส่งข้อความใด เพิ่ม "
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
    "possible_copy": (
        "Not sent: it may be a copy of a message that was redriven to the same queue, or a separate operation. "
        "Check at the producer before you archive it.",
        "ไม่ได้ส่ง: ข้อความนี้อาจเป็นสำเนาของข้อความที่เคย redrive ไปยังคิวเดียวกัน หรืออาจเป็นคนละ operation ก็ได้ "
        "จึงให้ตรวจกับ producer ก่อน archive",
    ),
    "not_found": (
        "Not received: it is gone, or another client holds it. Check --queue. After a crash on SQS, "
        "wait for the visibility timeout and run again.",
        "ไม่พบข้อความ อาจถูกลบแล้ว หรือมี client อื่นถืออยู่ ให้ตรวจ --queue หากเพิ่ง crash บน SQS "
        "ให้รอจนพ้น visibility timeout แล้วรันอีกครั้ง",
    ),
    "not_found fifo": (
        "Not received: it is gone, in flight, or behind a held FIFO message. Check --queue. After a crash on SQS, "
        "wait for the visibility timeout and run again.",
        "ไม่พบข้อความ อาจถูกลบแล้ว อยู่ในสถานะ in flight หรือติดอยู่หลังข้อความ FIFO ที่ Hold ไว้ ให้ตรวจ --queue หากเพิ่ง crash บน SQS "
        "ให้รอจนพ้น visibility timeout แล้วรันอีกครั้ง",
    ),
    "blocked": (
        "It is behind held message {blocker} in its FIFO group.",
        "ติดอยู่หลังข้อความ {blocker} ที่ Hold ไว้ใน FIFO group เดียวกัน",
    ),
    "blocks_group": (
        "Held message {blocker} blocks FIFO group {group}. Redrive it, or remove it and run the plan again: {script} "
        "archive {plan} {options} --message {number} --who {who} --reason TEXT --execute",
        "ข้อความ {blocker} ที่ Hold ไว้ขวาง FIFO group {group} ให้ redrive หรือนำออกแล้วรันแผนอีกครั้ง: {script} archive {plan} "
        "{options} --message {number} --who {who} --reason TEXT --execute",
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
        "run this with --sent or --not-sent: {script} resolve {word} {options} --who {who}",
        "operation {operation} อาจถูกส่งไปยัง {queue} แล้วเมื่อ {at} ให้ตรวจคิวนั้นและ log ของ consumer แล้วรันคำสั่งนี้พร้อม --sent "
        "หรือ --not-sent: {script} resolve {word} {options} --who {who}",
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
        "ลบ {operation} ออกจาก DLQ แล้ว ข้อความนี้ถูกส่งในรอบก่อน",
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
        "The source queue of message {number} is not certain. Name it with --to QUEUE, or with --reroute ORIGIN QUEUE.",
        "ไม่ทราบคิวต้นทางของข้อความที่ {number} แน่ชัด ให้ระบุด้วย --to QUEUE หรือ --reroute ORIGIN QUEUE",
    ),
    "other_source": (
        "Message {number} came from {queue}, and would go to another queue. Check --to. To send it elsewhere on "
        "purpose, pass --reroute ORIGIN QUEUE.",
        "ข้อความที่ {number} มาจาก {queue} แต่จะถูกส่งไปคิวอื่น ให้ตรวจ --to หากตั้งใจส่งไปคิวอื่น ให้ระบุ --reroute ORIGIN QUEUE",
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
        "Set --amqp-url or DLQ_LAB_AMQP_URL to amqps://USER:PASSWORD@HOST/VHOST. Write the virtual host / as %2F, "
        "and percent-encode the password.",
        "ตั้ง --amqp-url หรือ DLQ_LAB_AMQP_URL เป็น amqps://USER:PASSWORD@HOST/VHOST โดยเขียน virtual host / เป็น %2F "
        "และเข้ารหัส password แบบ percent-encoding",
    ),
    "management_url": (
        "Queue limits must be checked before reading. Pass --management-url, such as https://HOST:15671.",
        "ต้องตรวจ limit ของคิวก่อนอ่าน ให้ระบุ --management-url เช่น https://HOST:15671",
    ),
    "wrong_cluster": (
        "The AMQP URL reaches {amqp}, but --management-url reaches {management}. Point both at the same node.",
        "AMQP URL ชี้ไปที่ {amqp} แต่ --management-url ชี้ไปที่ {management} ให้ชี้ทั้งสองไปที่ node เดียวกัน",
    ),
    "delayed_retry": (
        "{queue} has the delayed-retry-type '{kind}', so it can hide messages and look empty. Nothing was read. Set "
        "delayed-retry-type to disabled in the queue's policy and any operator policy. Then wait for the longest "
        "delay, and run this again.",
        "คิว {queue} ตั้ง delayed-retry-type เป็น '{kind}' จึงอาจซ่อนข้อความและดูเหมือนว่าง ยังไม่ได้อ่านข้อความใด ให้ตั้ง "
        "delayed-retry-type เป็น disabled ทั้งใน policy และ operator policy ของคิว จากนั้นรอให้พ้นเวลาหน่วงที่นานที่สุด แล้วรันอีกครั้ง",
    ),
    "consumer_cancelled": (
        "The broker cancelled this command's consumer of {queue}, as it does after a consumer timeout. The messages "
        "that were not deleted go back to the DLQ. Run the same command again to resume.",
        "broker ยกเลิก consumer ที่คำสั่งนี้ใช้อ่านคิว {queue} เช่น เมื่อเกิน consumer timeout ข้อความที่ยังไม่ถูกลบจะกลับเข้า DLQ "
        "ให้รันคำสั่งเดิมอีกครั้งเพื่อทำต่อ",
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
    "certificate": (
        "The broker's TLS certificate is not trusted ({detail}). If a private CA signed it, set {variable} to the "
        "PEM file with that CA's certificate.",
        "ตรวจสอบ certificate ของ broker ไม่ผ่าน ({detail}) หากออกโดย CA ภายในองค์กร ให้ตั้ง {variable} เป็นไฟล์ PEM "
        "ที่มี certificate ของ CA นั้น",
    ),
    "dependency": (
        "{name} is not installed. Use uv run redrive.py, or pip install boto3 'pika>=1.5.2,<1.6'.",
        "ยังไม่ได้ติดตั้ง {name} ให้ใช้ uv run redrive.py หรือ pip install boto3 'pika>=1.5.2,<1.6'",
    ),
    "may_return": (
        "A sent message that fails can still return until {at} (one visibility timeout for each attempt), "
        "or later if the consumer is behind. Check the DLQ then.",
        "ข้อความที่ส่งแล้วและล้มเหลวยังกลับมาได้จนถึง {at} (visibility timeout คูณจำนวนครั้งที่รับ) "
        "หรือช้ากว่านั้นหาก consumer ตามไม่ทัน ให้ตรวจ DLQ อีกครั้งหลังเวลานั้น",
    ),
    "unkept_failures": (
        "The broker has no DLQ for {queues}. A message that fails there again may end in no queue, so an empty DLQ "
        "proves nothing. Check the consumer's log. The bodies are in {path}",
        "คิว {queues} ไม่มี DLQ รองรับใน broker หากข้อความล้มเหลวอีกครั้งก็อาจไม่เหลืออยู่ในคิวใดเลย ดังนั้น DLQ "
        "ที่ว่างจึงยืนยันอะไรไม่ได้ ให้ตรวจ log ของ consumer ส่วน body เก็บไว้ที่ {path}",
    ),
    "hidden": (
        "Unsent messages that may be hidden until about {at}: {count}. Run this again then.",
        "มี {count} ข้อความที่ยังไม่ได้ส่ง และอาจถูกซ่อนอยู่จนถึงประมาณ {at} ให้รันอีกครั้งหลังเวลานั้น",
    ),
    "gone": (
        "Not found: {count} that an earlier round planned and never sent ({names}). Its export has their bodies.",
        "ไม่พบ {count} ข้อความที่อยู่ในแผนของรอบก่อนและยังไม่ได้ส่ง ({names}) โดย body ยังอยู่ใน export ของรอบนั้น",
    ),
    "bodies_exported": (
        "The export still has the bodies of the messages that were not found.",
        "body ของข้อความที่ไม่พบยังอยู่ในไฟล์ export",
    ),
    "cut_short": (
        "Messages kept arriving, so the read stopped at {count} and may have missed some.",
        "มีข้อความเข้ามาเรื่อย ๆ จึงหยุดอ่านที่ {count} ข้อความ และอาจอ่านได้ไม่ครบ",
    ),
    "unread": (
        "Messages kept arriving, so the read stopped before it received this one. Run again.",
        "มีข้อความเข้ามาเรื่อย ๆ จึงหยุดอ่านก่อนจะพบข้อความนี้ ให้รันอีกครั้ง",
    ),
    "queue_cut_short": (
        "Still in the DLQ: at least {count}. Messages kept arriving, so the read stopped and may have missed some, "
        "including any that came back.",
        "ยังอยู่ใน DLQ อย่างน้อย {count} ข้อความ มีข้อความเข้ามาเรื่อย ๆ จึงหยุดอ่านก่อน และอาจไม่เห็นบางข้อความ รวมถึงข้อความที่กลับมา",
    ),
    "queue_at_least": ("Still in the DLQ: at least {count}.", "ยังอยู่ใน DLQ อย่างน้อย {count} ข้อความ"),
    "queue_lagging": (
        "No message was seen in the DLQ. SQS still counts about {depth}. That is normal for a minute or two after "
        "messages are deleted. To confirm that none came back, check again after {at}, or later if the consumer is "
        "behind.",
        "ไม่พบข้อความใน DLQ ส่วนที่ SQS ยังนับได้ประมาณ {depth} ข้อความนั้นเป็นเรื่องปกติในช่วง 1-2 นาทีหลังลบข้อความ "
        "เพื่อยืนยันว่าไม่มีข้อความกลับมา ให้ตรวจอีกครั้งหลัง {at} หรือช้ากว่านั้นหาก consumer ตามไม่ทัน",
    ),
    "queue_lagging_left": (
        "Seen in the DLQ: {count}. SQS still counts about {depth}. That is normal for a minute or two after messages "
        "are deleted. To confirm that no others came back, check again after {at}, or later if the consumer is behind.",
        "พบ {count} ข้อความใน DLQ ส่วนที่ SQS ยังนับได้ประมาณ {depth} ข้อความนั้นเป็นเรื่องปกติในช่วง 1-2 นาทีหลังลบข้อความ "
        "เพื่อยืนยันว่าไม่มีข้อความอื่นกลับมา ให้ตรวจอีกครั้งหลัง {at} หรือช้ากว่านั้นหาก consumer ตามไม่ทัน",
    ),
    "queue_counted": (
        "No message could be read, but SQS still counts about {count}. They may be hidden, or deleted and still "
        "counted. Check again after {at}.",
        "อ่านไม่พบข้อความใด แต่ SQS ยังนับได้ประมาณ {count} ข้อความ ซึ่งอาจถูกซ่อนอยู่ หรือถูกลบแล้วแต่ยังนับอยู่ ให้ตรวจอีกครั้งหลัง {at}",
    ),
    "queue_about": (
        "Still in the DLQ: at least {count}. SQS's approximate count is {depth}; the others are hidden, or deleted "
        "and still counted. Check again after {at}.",
        "ยังอยู่ใน DLQ อย่างน้อย {count} ข้อความ ตัวเลขโดยประมาณของ SQS คือ {depth} ส่วนที่เกินมาอาจถูกซ่อนอยู่ "
        "หรือถูกลบแล้วแต่ยังนับอยู่ ให้ตรวจอีกครั้งหลัง {at}",
    ),
    "queue_about fifo": (
        "Still in the DLQ: at least {count}. SQS's approximate count is {depth}; the others are in flight, behind a "
        "FIFO message, or deleted and still counted.",
        "ยังอยู่ใน DLQ อย่างน้อย {count} ข้อความ ตัวเลขโดยประมาณของ SQS คือ {depth} ส่วนที่เกินมาอาจยัง in flight "
        "อยู่หลังข้อความ FIFO หรือถูกลบแล้วแต่ยังนับอยู่",
    ),
    "retention_length": (
        "This DLQ has {setting}. When it is full, the broker drops its oldest messages, also held ones. Redrive or "
        "archive them soon, or raise the limit.",
        "DLQ นี้ตั้งค่า {setting} เมื่อคิวเต็ม broker จะทิ้งข้อความที่เก่าที่สุด รวมถึงข้อความที่ Hold ไว้ ให้รีบ redrive หรือ archive "
        "หรือเพิ่ม limit",
    ),
    "retention_reject": (
        "This DLQ has {setting}. When it is full, it rejects new dead letters, also a redriven message that fails "
        "again. Raise the limit if messages keep failing.",
        "DLQ นี้ตั้งค่า {setting} เมื่อคิวเต็มจะปฏิเสธข้อความใหม่ รวมถึงข้อความที่ redrive แล้วล้มเหลวอีก "
        "หากยังมีข้อความล้มเหลวเรื่อย ๆ ให้เพิ่ม limit",
    ),
    "dlq_full": (
        "If it failed again, the DLQ would have no room for it. Start the destination's consumer and let it catch "
        "up, or lift the DLQ's length limit. Then run again.",
        "หากข้อความนี้ล้มเหลวอีก DLQ จะไม่มีที่รับ ให้เริ่ม consumer ของคิวปลายทางและรอให้ตามทัน หรือยกเลิก limit "
        "ความยาวของ DLQ แล้วรันอีกครั้ง",
    ),
    "return_at_risk": (
        "Sent messages that the consumer may not have finished: {count}. If one fails now, the full DLQ can reject "
        "it. Check the consumer's log; the export has their bodies.",
        "มี {count} ข้อความที่ส่งแล้วและ consumer อาจยังทำไม่เสร็จ หากล้มเหลวตอนนี้ DLQ ที่เต็มอยู่อาจไม่รับ "
        "ให้ตรวจ log ของ consumer ส่วน body ยังอยู่ใน export",
    ),
    "limit_is_argument": (
        "The length limit of {queue} is a queue argument, which no policy can lift. To do without it, dead-letter "
        "to a new queue, and shovel these messages there.",
        "limit ความยาวของ {queue} เป็น argument ของคิว จึงยกเลิกด้วย policy ไม่ได้ หากไม่ต้องการ limit "
        "ให้เปลี่ยนไปใช้ DLQ ใหม่ แล้วใช้ shovel ย้ายข้อความเหล่านี้ไป",
    ),
    "operator_policy": (
        "The operator policy {name} also applies. Remove any length limit from it too.",
        "คิวนี้ใช้ operator policy ชื่อ {name} ด้วย หากมี limit ความยาวอยู่ในนั้น ให้ลบออกเช่นกัน",
    ),
    "failure_id": (
        "The plan's operation IDs are RequestID attributes, which SNS adds to each failure. They cannot show "
        "duplicates, so only one copy of each body is sent.",
        "operation ID ในแผนนี้คือ attribute RequestID ซึ่ง SNS เพิ่มให้ทุกครั้งที่ส่งล้มเหลว "
        "จึงใช้หาข้อความซ้ำไม่ได้ และจะส่งข้อความที่ body เหมือนกันเพียงฉบับเดียว",
    ),
    "send_facts": (
        "It was sent at {at}. Its body has {size} bytes, and SHA-256 {sha256}.",
        "ส่งเมื่อ {at} โดย body มีขนาด {size} ไบต์ และมี SHA-256 เป็น {sha256}",
    ),
    "send_id": (
        "Its message ID is {id}.",
        "ข้อความนี้มี message ID เป็น {id}",
    ),
    "blocks_group_unsent": (
        "Message {blocker} was not sent, so the rest of FIFO group {group} waits. Run it again.",
        "ข้อความ {blocker} ยังไม่ได้ส่ง ข้อความที่เหลือใน FIFO group {group} จึงต้องรอ ให้รันอีกครั้ง",
    ),
    "sign_in_refused": (
        "AWS refused the sign-in (attempt {attempt} of {limit}). Check the MFA code. {detail}",
        "AWS ปฏิเสธการลงชื่อเข้าใช้ (ครั้งที่ {attempt} จาก {limit}) ให้ตรวจรหัส MFA: {detail}",
    ),
    "sign_in_failed": (
        "The AWS sign-in failed. Check the MFA device and the profile's role, and run again.",
        "ลงชื่อเข้าใช้ AWS ไม่สำเร็จ ให้ตรวจอุปกรณ์ MFA และ role ของ profile แล้วรันอีกครั้ง",
    ),
    "lift_limit": (
        "This policy lifts the limit, and keeps the queue's other policy settings: {command}",
        "policy นี้ยกเลิก limit และคงค่าอื่นใน policy ของคิวไว้: {command}",
    ),
    "interrupted": ("Run the same command again to resume.", "รันคำสั่งเดิมอีกครั้งเพื่อทำต่อ"),
    "stopped": (
        "{kind}: {detail}. Check the queue options, credentials and file paths. It is safe to run again.",
        "{kind}: {detail} ให้ตรวจตัวเลือกคิว credentials และ path ของไฟล์ แล้วรันซ้ำได้อย่างปลอดภัย",
    ),
    "record": ("record {number} ({operation}) {outcome}: {text}", "รายการที่ {number} ({operation}) {outcome}: {text}"),
    "conflict": (
        "This operation ID was already sent to the same queue with another body, so check at the producer. Another "
        "ID field would send this as a new operation.",
        "เคยส่ง operation ID นี้ไปยังคิวเดียวกันด้วย body อื่นแล้ว จึงให้ตรวจกับ producer หากเปลี่ยนฟิลด์ ID "
        "ข้อความนี้จะถูกส่งเป็น operation ใหม่",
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
        "ลบ {operation} ออกจาก DLQ แล้ว ข้อความนี้ถูก archive ในรอบก่อน",
    ),
    "retention": (
        "At {at}, in {hours} h, the broker starts deleting the messages that stay in the DLQ. Redrive or archive "
        "them before then.",
        "broker จะเริ่มลบข้อความที่ยังอยู่ใน DLQ เมื่อ {at} (อีก {hours} ชั่วโมง) ให้ redrive หรือ archive ก่อนเวลานั้น",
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
    "no_dlq": (
        "{queue} has no DLQ, so a message that fails there again can be lost. Give the queue a DLQ. If its consumer "
        "keeps a second failure, or you accept the risk, pass {flag}",
        "คิว {queue} ไม่มี DLQ ข้อความที่ล้มเหลวอีกครั้งจึงอาจสูญหาย ให้ตั้ง DLQ ให้คิวนี้ หาก consumer เก็บข้อความที่ล้มเหลวซ้ำไว้เอง "
        "หรือคุณยอมรับความเสี่ยง ให้ระบุ {flag}",
    ),
    "other_dlq": (
        "The route to this DLQ also puts the message in {queue}, and a redrive from both would send it twice. If "
        "nobody has redriven it from there, and nobody will, pass {flag}",
        "เส้นทางที่มายัง DLQ นี้ส่งข้อความไปยังคิว {queue} ด้วย หาก redrive จากทั้งสองคิว ข้อความจะถูกส่งซ้ำ "
        "หากยังไม่มีใคร redrive ข้อความนี้จากคิวนั้น และจะไม่มีใครทำ ให้ระบุ {flag}",
    ),
    "symfony_failure": (
        "It has Symfony's SentToFailureTransportStamp, so Messenger would discard it if it failed again. Retry it "
        "with: php bin/console messenger:failed:retry",
        "ข้อความนี้มี SentToFailureTransportStamp ของ Symfony หากล้มเหลวอีกครั้ง Messenger จะทิ้งข้อความ ให้ retry ด้วยคำสั่ง: "
        "php bin/console messenger:failed:retry",
    ),
    "worker_permission": (
        "This Celery task would reach {queue} through the redrive exchange, and its retry can be lost if a worker may "
        "not write there. Give the workers write permission on ^dlq-lab\\.redrive\\. and pass {flag}",
        "task ของ Celery นี้จะไปถึง {queue} ผ่าน exchange สำหรับ redrive หาก worker ไม่มีสิทธิ์ write ที่นั่น การ retry อาจสูญหาย "
        "ให้กำหนดสิทธิ์ write บน ^dlq-lab\\.redrive\\. แก่ worker แล้วระบุ {flag}",
    ),
    "default_exchange_needed": (
        "Give this user write permission on amq.default. Through another exchange, a Celery task's retry can be lost.",
        "ให้กำหนดสิทธิ์ write บน amq.default แก่ผู้ใช้นี้ เพราะหากส่งผ่าน exchange อื่น การ retry ของ Celery อาจสูญหาย",
    ),
    "key_needed": (
        "The default exchange would replace routing key '{key}', which the route back to the DLQ depends on. Give "
        "this user configure, write and read permission on ^dlq-lab\\.redrive\\. and write permission on {queue}.",
        "default exchange จะแทนที่ routing key '{key}' ซึ่งเส้นทางกลับมายัง DLQ ต้องใช้ ให้กำหนดสิทธิ์ configure, write และ read "
        "บน ^dlq-lab\\.redrive\\. และสิทธิ์ write บน {queue} แก่ผู้ใช้นี้",
    ),
    "key_changes": (
        "This user cannot declare and bind the redrive exchange, so routing keys would change to {queue}. Give it "
        "configure, write and read permission on ^dlq-lab\\.redrive\\. and write permission on that queue. If the "
        "consumer does not use the key, pass {flag}",
        "ผู้ใช้นี้สร้างและ bind exchange สำหรับ redrive ไม่ได้ ค่า routing key จึงจะเปลี่ยนเป็น {queue} ให้กำหนดสิทธิ์ configure, "
        "write และ read บน ^dlq-lab\\.redrive\\. และสิทธิ์ write บนคิวนั้น หาก consumer ไม่ได้ใช้ค่านี้ ให้ระบุ {flag}",
    ),
    "no_redrive_policy": (
        "The redrive policy of {queue} does not name this DLQ, so a message that fails again would not return. Fix "
        "the policy. To accept another DLQ, pass --returns-to NAME.",
        "redrive policy ของ {queue} ไม่ได้ระบุ DLQ นี้ ข้อความที่ล้มเหลวอีกครั้งจะไม่กลับมา ให้แก้ policy หากยอมรับ DLQ อื่น ให้ระบุ "
        "--returns-to NAME",
    ),
    "check_redrive_policy": (
        "The redrive policy of {queue} does not name this DLQ, so SQS would not move a message that fails there back "
        "to it.",
        "redrive policy ของ {queue} ไม่ได้ระบุ DLQ นี้ SQS จึงจะไม่ย้ายข้อความที่ล้มเหลวในคิวนั้นกลับมา",
    ),
    "queue_type": (
        "Only one of {queue} and the DLQ is a FIFO queue. Choose a queue of the same type.",
        "{queue} กับ DLQ เป็นคนละชนิด คิวหนึ่งเป็น FIFO แต่อีกคิวไม่ใช่ ให้เลือกคิวชนิดเดียวกัน",
    ),
    "no_such_message": (
        "The plan has no message {selection}. Its numbers and IDs are in plan.json.",
        "ไม่มีข้อความ {selection} ในแผน ดูหมายเลขและ ID ได้ใน plan.json",
    ),
    "no_such_cause": (
        "No message in the plan is held as {cause}. Use one of: {causes}.",
        "ไม่มีข้อความในแผนที่ Hold ไว้ด้วยสาเหตุ {cause} ให้ใช้ค่าใดค่าหนึ่งต่อไปนี้: {causes}",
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
        "A restore was interrupted. Finish it first: {script} restore {options} --record {number} --who {who} "
        "--execute",
        "การ restore ถูกขัดจังหวะ ให้ทำให้เสร็จก่อน: {script} restore {options} --record {number} --who {who} --execute",
    ),
    "reconciled": (
        "Exported: {total}. Sent: {sent}. Archived: {archived}. Held: {held}. Unresolved: {unresolved}. "
        "Failed again: {failed_again}. Not found: {not_found}. Not sent yet: {pending}.",
        "export แล้ว: {total} ส่งแล้ว: {sent} archive แล้ว: {archived} ถูก Hold: {held} ยังไม่ทราบผล: {unresolved} "
        "ล้มเหลวอีกครั้ง: {failed_again} ไม่พบ: {not_found} ยังไม่ได้ส่ง: {pending}",
    ),
    "queue_empty": ("The DLQ is empty.", "DLQ ว่างแล้ว"),
    "queue_left": (
        "Still in the DLQ: {count}. Of those, not matched to this export: {others}.",
        "ยังอยู่ใน DLQ: {count} ในจำนวนนี้จับคู่กับ export นี้ไม่ได้: {others}",
    ),
    "queue_unseen": (
        "Could not be read, because another client holds them: {count}.",
        "มี {count} ข้อความที่อ่านไม่ได้ เพราะ client อื่นถืออยู่",
    ),
    "sent_conflict": (
        "These operation IDs were already sent with another body: {operations}. Check at the producer. Archiving "
        "releases none of the new bodies, and another ID field would send them as new operations.",
        "เคยส่ง operation ID เหล่านี้ด้วย body อื่นแล้ว: {operations} ให้ตรวจกับ producer ทั้งนี้การ archive ไม่ช่วยให้ส่ง body "
        "ใหม่ได้ และหากเปลี่ยนฟิลด์ ID ข้อความเหล่านี้จะถูกส่งเป็น operation ใหม่",
    ),
    "next_conflict": (
        "These operation IDs have different bodies: {operations}. If the messages with one ID are one operation, "
        "archive all but one, then export again to send it: {script} archive {plan} {options} --message NUMBER "
        "--who {who} --reason TEXT",
        "operation ID เหล่านี้มี body ต่างกัน: {operations} หากข้อความของ ID ใดเป็น operation เดียวกัน ให้ archive "
        "จนเหลือข้อความเดียว แล้วจะส่งข้อความนั้นได้หลัง export ใหม่: {script} archive {plan} {options} --message NUMBER "
        "--who {who} --reason TEXT",
    ),
    "possible_copies": (
        "Check at the producer before you archive these. Each may be a copy, or a separate operation: {numbers}",
        "ให้ตรวจกับ producer ก่อน archive ข้อความเหล่านี้ เพราะอาจเป็นสำเนา หรืออาจเป็นคนละ operation ก็ได้: {numbers}",
    ),
    "note_possible_copy": (
        "{reason}: it may be a copy, so check before you archive it",
        "{reason}: อาจเป็นสำเนา ให้ตรวจก่อน archive",
    ),
    "next_archive": (
        "Held messages ({count}) can stay. Archive them only if they must not be redriven: {script} archive {plan} "
        "{options} --held --who {who} --reason TEXT",
        "ข้อความที่ Hold ไว้ ({count}) อยู่ต่อได้ ให้ archive เฉพาะเมื่อไม่ควร redrive แล้ว: {script} archive {plan} "
        "{options} --held "
        "--who {who} --reason TEXT",
    ),
    "next_run": (
        "To send the rest of the plan ({count}): {script} run {plan} {run_options} --execute",
        "ส่งส่วนที่เหลือของแผน ({count}) ได้ด้วย: {script} run {plan} {run_options} --execute",
    ),
    "next_round": (
        "For what this plan does not cover ({count}), export again and triage with --ledger.",
        "สำหรับข้อความที่แผนนี้ไม่ครอบคลุม ({count}) ให้ export ใหม่แล้วคัดแยกด้วย --ledger",
    ),
    "no_note": (
        "Cannot write {path} ({detail}). Make the folder writable and run again.",
        "เขียน {path} ไม่ได้ ({detail}) ให้เปิดสิทธิ์เขียนโฟลเดอร์แล้วรันอีกครั้ง",
    ),
    "retention_unknown": (
        "The broker deletes a message {seconds} s after it reaches this DLQ. The arrival of {count} is not recorded, "
        "so they may go at any time. Redrive or archive them now.",
        "broker จะลบข้อความหลังเข้า DLQ นี้ {seconds} วินาที มี {count} ข้อความที่ไม่มีบันทึกเวลาเข้า จึงอาจถูกลบเมื่อใดก็ได้ ให้ redrive "
        "หรือ archive ทันที",
    ),
    "unchecked": (
        "Not checked without receiving or sending: that each message is still in the DLQ and unchanged, routes that "
        "depend on its headers, and your permission to send.",
        "สิ่งที่ตรวจไม่ได้หากไม่รับหรือส่งข้อความ: แต่ละข้อความยังอยู่ใน DLQ และไม่เปลี่ยนแปลง เส้นทางที่ขึ้นกับ header และสิทธิ์ในการส่ง",
    ),
    "unchecked_origins": (
        "Also not checked, because this script did not write the export: each message's origin, and its route back "
        "to the DLQ.",
        "ยังไม่ได้ตรวจต้นทางของแต่ละข้อความและเส้นทางกลับมายัง DLQ เพราะไฟล์ export ไม่ได้มาจากสคริปต์นี้",
    ),
    "alarm": (
        "The broker has a memory or disk alarm, and blocks every publisher. Clear the alarm, then run again.",
        "broker มี alarm ด้านหน่วยความจำหรือดิสก์ และบล็อก publisher ทั้งหมด ให้แก้ alarm แล้วรันอีกครั้ง",
    ),
    "send_pending": (
        "That send can still arrive: the broker has an alarm, or still has the connection that made it. When both "
        "are gone, check the queue again before you resolve it.",
        "การส่งนั้นยังอาจไปถึงคิวได้ เพราะ broker มี alarm หรือยังมี connection ที่ใช้ส่งอยู่ เมื่อทั้งสองอย่างหมดไปแล้ว ให้ตรวจคิวอีกครั้งก่อน "
        "resolve",
    ),
    "other_binding": (
        "Exchange {exchange} must lead only to {queue}, but is also bound to {found}. Remove that binding, then run "
        "again.",
        "exchange {exchange} ต้องส่งไปยัง {queue} เท่านั้น แต่ยัง bind กับ {found} ด้วย ให้ลบ binding นั้นแล้วรันอีกครั้ง",
    ),
    "exchange_permission": (
        "To keep their routing keys, messages reach {queue} through exchange {exchange}, which is created for that "
        "queue and stays. A consumer that publishes its retries to the delivery's exchange, as Celery does, needs "
        "write permission on it, or those retries can be lost.",
        "เพื่อคง routing key เดิม ข้อความจะไปถึง {queue} ผ่าน exchange {exchange} ซึ่งสร้างขึ้นสำหรับคิวนี้และคงอยู่ต่อไป หาก consumer "
        "ส่ง retry ไปยัง exchange ที่รับข้อความมา (เช่น Celery) ต้องมีสิทธิ์ write บน exchange นี้ มิฉะนั้น retry อาจสูญหาย",
    ),
    "out_of_order": (
        "The plan has message {first} before it in its FIFO group, but the DLQ no longer does. If that one was "
        "restored, archive the others and restore them too. To accept the new order, export and triage again.",
        "ในแผน ข้อความที่ {first} อยู่ก่อนข้อความนี้ใน FIFO group แต่ใน DLQ ไม่เป็นเช่นนั้นแล้ว หากข้อความนั้นถูก restore ให้ archive "
        "ข้อความที่เหลือแล้ว restore ด้วย หากยอมรับลำดับใหม่ ให้ export และคัดแยกใหม่",
    ),
    "behind_unsent": (
        "It would overtake an earlier message to that queue, which was not sent. Fix the cause, then run again.",
        "ข้อความนี้จะแซงข้อความก่อนหน้าของคิวเดียวกันซึ่งยังส่งไม่สำเร็จ ให้แก้สาเหตุแล้วรันอีกครั้ง",
    ),
    "behind_return": (
        "An earlier message of its FIFO group came back. A later run asks whether you accept the new order.",
        "ข้อความก่อนหน้าใน FIFO group เดียวกันกลับมาที่ DLQ เมื่อรันครั้งหน้าจะถามว่ายอมรับลำดับใหม่หรือไม่",
    ),
    "release_denied": (
        "The permission sqs:ChangeMessageVisibility is missing on the DLQ, so its messages stay hidden for {seconds} "
        "seconds and cannot be sent. Grant it, wait that long, and run again.",
        "ไม่มีสิทธิ์ sqs:ChangeMessageVisibility บน DLQ ข้อความจึงถูกซ่อน {seconds} วินาทีและยังส่งไม่ได้ "
        "ให้เพิ่มสิทธิ์นี้ รอจนครบเวลา แล้วรันอีกครั้ง",
    ),
    "release_failed": (
        "The received messages could not be released ({detail}). They reappear within {seconds} seconds.",
        "คืนข้อความที่รับมาไม่สำเร็จ ({detail}) ข้อความจะกลับมาให้เห็นภายใน {seconds} วินาที",
    ),
    "needs_crt": (
        "These AWS credentials need another package. Run: {python} -m pip install 'boto3[crt]'",
        "credentials ของ AWS แบบนี้ต้องใช้แพ็กเกจเพิ่ม ให้รัน: {python} -m pip install 'boto3[crt]'",
    ),
    "behind_missing": (
        "It would overtake message {first}, which could not be read. Stop the DLQ's other consumers, then run again.",
        "ข้อความนี้จะแซงข้อความที่ {first} ซึ่งอ่านไม่ได้ ให้หยุด consumer อื่นของ DLQ แล้วรันอีกครั้ง",
    ),
    "restored_behind": (
        "Restored messages are now behind the others in FIFO group {group}. If they must come first, archive the "
        "others and restore them too.",
        "ข้อความที่ restore อยู่หลังข้อความอื่นใน FIFO group {group} แล้ว หากต้องให้อยู่ก่อน ให้ archive ข้อความอื่นแล้ว restore ด้วย",
    ),
    "other_cluster": (
        "It was archived from cluster {recorded}, and this is {cluster}. If that cluster was only renamed, pass "
        "--from-cluster with its old name.",
        "ข้อความนี้ถูก archive จาก cluster {recorded} แต่ที่นี่คือ {cluster} หาก cluster เพียงเปลี่ยนชื่อ ให้ระบุ --from-cluster "
        "ด้วยชื่อเดิม",
    ),
    "unanswered_left": (
        "--held leaves the messages that only wait for an answer: {count}. Answer triage's open questions, or select "
        "them with --cause {cause}.",
        "--held ไม่รวมข้อความที่เพียงรอคำตอบ: {count} ให้ตอบคำถามที่ค้างอยู่ในขั้นคัดแยก หรือเลือกด้วย --cause {cause}",
    ),
    "name_queue": (
        "Held until you name their queue: {count}. {why} Pass --to QUEUE, or --reroute {answer}",
        "Hold {count} ข้อความจนกว่าจะระบุคิว: {why} ให้ระบุ --to QUEUE หรือ --reroute {answer}",
    ),
    "origin conflict": ("Their headers disagree: {queues}.", "header ระบุคิวไม่ตรงกัน: {queues}"),
    "origin delay": (
        "They record only an expiry in the delay queue {origin}.",
        "มีเพียงบันทึกว่าหมดอายุใน delay queue {origin}",
    ),
    "origin exchange": (
        "They name only an exchange and routing key: {origin}. Queues bound there: {queues}.",
        "ระบุเพียง exchange และ routing key: {origin} คิวที่ bind อยู่: {queues}",
    ),
    "origin topic": (
        "SNS could not deliver them from {origin}. Name a queue only if it was the subscriber.",
        "SNS ส่งจาก {origin} ไม่สำเร็จ ให้ระบุคิวเฉพาะเมื่อคิวนั้นเป็น subscriber",
    ),
    "origin subscription": (
        "SNS could not deliver them, and they name no topic. Name a queue only if it was the subscriber.",
        "SNS ส่งไม่สำเร็จและข้อความไม่ระบุ topic ให้ระบุคิวเฉพาะเมื่อคิวนั้นเป็น subscriber",
    ),
    "origin rule": ("EventBridge could not deliver them to {queues}.", "EventBridge ส่งไปยัง {queues} ไม่สำเร็จ"),
    "origin unknown": ("They do not name the queue in which they failed.", "ข้อความไม่ได้ระบุคิวที่ล้มเหลว"),
    "input_transformer": (
        "EventBridge messages are sent as they are in the DLQ. If the target has an input transformer, check that "
        "the consumer can read them.",
        "ข้อความจาก EventBridge จะถูกส่งตามที่อยู่ใน DLQ หาก target ใช้ input transformer ให้ตรวจว่า consumer อ่านได้",
    ),
    "destination": (
        "Queue {queue}. Consumers: {consumers}. A message that fails there goes to: {route}.",
        "คิว {queue} consumer: {consumers} ข้อความที่ล้มเหลวในคิวนี้จะไปที่: {route}",
    ),
    "no_route": (
        "no DLQ, so it is kept only if the consumer itself moves it to one",
        "ไม่มี DLQ รองรับ จึงเก็บไว้ได้เฉพาะเมื่อ consumer ย้ายเข้า DLQ เอง",
    ),
    "sqs_consumers": (
        "SQS does not report them (messages in flight: {count})",
        "SQS ไม่รายงาน (ข้อความที่ in flight: {count})",
    ),
    # The final note
    "note": ("Final note: {path}", "บันทึกสรุป: {path}"),
    "note_title": ("Final incident note: {queue}", "บันทึกสรุป incident: {queue}"),
    "note_time": ("Compared with the live queue at {at}.", "เทียบกับคิวจริงเมื่อ {at}"),
    "note_scope": (
        "Sent means that the broker accepted the message, not that it was processed. Triage's note has the evidence "
        "and approvals. IDs here are not redacted.",
        "ส่งแล้ว หมายถึง broker รับข้อความแล้ว ไม่ได้หมายความว่าประมวลผลสำเร็จ หลักฐานและการอนุมัติอยู่ในบันทึกการคัดแยก ส่วน ID "
        "ในส่วนนี้ไม่ได้ปิดบัง",
    ),
    "note_columns": (
        "| Number | Message ID | Operation ID | Source queue | Destination or reason |",
        "| ลำดับ | Message ID | Operation ID | คิวต้นทาง | ปลายทางหรือเหตุผล |",
    ),
    "state sent": ("Sent", "ส่งแล้ว"),
    "state archived": ("Archived", "archive แล้ว"),
    "state held": ("Held in the DLQ", "Hold ไว้ใน DLQ"),
    "state unresolved": ("Unresolved sends", "การส่งที่ยังไม่ทราบผล"),
    "state failed_again": ("Sent and failed again", "ส่งแล้วและล้มเหลวอีกครั้ง"),
    "state not_found": ("Not found", "ไม่พบ"),
    "state pending": (
        "Planned, but not sent yet",
        "อยู่ในแผนแต่ยังไม่ได้ส่ง",
    ),
    "state unread": ("Not read, and possibly hidden in the DLQ", "อ่านไม่ได้ และอาจถูกซ่อนอยู่ใน DLQ"),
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
        "export dead-letter queue ของ SQS หรือ RabbitMQ, redrive ตามแผน และ archive ข้อความที่ Hold ไว้",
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
    "help --max": (
        "Stop after this many sends; 0 only updates the note",
        "หยุดเมื่อส่งครบจำนวนนี้ ค่า 0 จะปรับปรุงบันทึกสรุปเท่านั้น",
    ),
    "help --to": ("The source queue of one origin that does not name it", "คิวต้นทางของข้อความจากต้นทางเดียวที่ไม่ได้ระบุคิว"),
    "help --sent": ("The message reached the source queue", "ข้อความไปถึงคิวต้นทางแล้ว"),
    "help --not-sent": ("The message did not reach the source queue", "ข้อความไปไม่ถึงคิวต้นทาง"),
    "help --who": ("Who decided or checked", "ผู้ตัดสินใจหรือผู้ตรวจสอบ"),
    "help --source": ("The evidence: a ticket or log query", "หลักฐาน เช่น ticket หรือ query ของ log"),
    "blank": ("must not be empty", "ต้องไม่เป็นค่าว่าง"),
    "select": ("select messages with one of {flags}", "ให้เลือกข้อความด้วยตัวเลือกใดตัวเลือกหนึ่ง: {flags}"),
    "help archive": ("Move held messages from the DLQ to a private file", "ย้ายข้อความที่ Hold ไว้จาก DLQ ไปเก็บในไฟล์ส่วนตัว"),
    "help restore": ("Put archived messages back into the DLQ", "นำข้อความใน archive กลับเข้า DLQ"),
    "help --message": ("Select messages by their numbers in the plan", "เลือกข้อความตามหมายเลขในแผน"),
    "help --reroute": ("Send the messages of ORIGIN to QUEUE; repeatable", "ส่งข้อความของ ORIGIN ไปยัง QUEUE ระบุซ้ำได้"),
    "help --returns-to": (
        "Accept that a message that fails again goes to this other DLQ; repeatable",
        "ยอมให้ข้อความที่ล้มเหลวอีกครั้งไปยัง DLQ อื่นนี้ ระบุซ้ำได้",
    ),
    "help --accept-no-dlq": (
        "Send to this queue although it has no DLQ: its consumer keeps a second failure, or you accept the risk; "
        "repeatable",
        "ส่งไปยังคิวนี้แม้ไม่มี DLQ เพราะ consumer เก็บข้อความที่ล้มเหลวซ้ำไว้เอง หรือคุณยอมรับความเสี่ยง ระบุซ้ำได้",
    ),
    "help --workers-can-write": (
        "State that this queue's Celery workers have write permission on the redrive exchange; repeatable",
        "ยืนยันว่า worker ของ Celery ในคิวนี้มีสิทธิ์ write บน exchange สำหรับ redrive ระบุซ้ำได้",
    ),
    "help --accept-key-change": (
        "If this user cannot create the redrive exchange, send to this queue with its name as the routing key; "
        "repeatable",
        "หากผู้ใช้นี้สร้าง exchange สำหรับ redrive ไม่ได้ ให้ส่งไปยังคิวนี้โดยใช้ชื่อคิวเป็น routing key ระบุซ้ำได้",
    ),
    "help --not-redriven-from": (
        "State that nobody has redriven, or will redrive, the copies that this other queue gets; repeatable",
        "ยืนยันว่ายังไม่มีใคร redrive สำเนาที่คิวอื่นนี้ได้รับ และจะไม่มีใครทำ ระบุซ้ำได้",
    ),
    "help --held": (
        "Select every message that triage held, unless it only waits for an answer",
        "เลือกทุกข้อความที่ Hold ไว้ในขั้นคัดแยก ยกเว้นที่เพียงรอคำตอบ",
    ),
    "help --cause": (
        "Select the messages held for this cause, such as duplicate or expired; repeatable",
        "เลือกข้อความที่ Hold ไว้ด้วยสาเหตุนี้ เช่น duplicate หรือ expired ระบุซ้ำได้",
    ),
    "help --id": ("Select a message by its message ID; repeatable", "เลือกข้อความตาม message ID ระบุซ้ำได้"),
    "help --reason": ("Why the messages are not redriven, with the ticket", "เหตุผลที่ไม่ redrive ข้อความ พร้อม ticket"),
    "help inspect": (
        "Show a queue's consumers and failure route, or list unresolved sends",
        "แสดง consumer และเส้นทางเมื่อล้มเหลวของคิว หรือรายการส่งที่ยังไม่ทราบผล",
    ),
    "help --routing-key": ("The routing key of a message that fails there", "routing key ของข้อความที่ล้มเหลวในคิวนั้น"),
    "help name": ("The queue to describe", "คิวที่ต้องการดู"),
    "help --from-cluster": (
        "Also restore what was archived under this earlier name of the cluster",
        "restore ข้อความที่ archive ไว้ภายใต้ชื่อเดิมของ cluster นี้ด้วย",
    ),
    "help --all": ("Select every archived message", "เลือกทุกข้อความใน archive"),
    "help --record": (
        "Select messages by their record numbers in the archive",
        "เลือกข้อความตามหมายเลขรายการใน archive",
    ),
}
