"""The sentences of `dlq-lab redrive`, which has other flags than the script. They replace those with the same code."""

AGAIN = "Run the command again for a new export.", "ให้รันคำสั่งอีกครั้งเพื่อ export ใหม่"

GUIDED_TEXT: dict[str, tuple[str, str]] = {
    "expired": (f"The plan's deadline has passed. {AGAIN[0]}", f"เลยกำหนดเวลาของแผนแล้ว {AGAIN[1]}"),
    "body_changed": (f"The live body differs from the export. {AGAIN[0]}", f"body ในคิวไม่ตรงกับ export {AGAIN[1]}"),
    "stale_plan": (f"It was redriven since the export. {AGAIN[0]}", f"ข้อความนี้ถูก redrive หลังจาก export {AGAIN[1]}"),
    "not_found": (
        "It is gone, or another client holds it. Wait, and run the command again.",
        "ข้อความนี้ไม่อยู่แล้ว หรือมี client อื่นถืออยู่ ให้รอแล้วรันคำสั่งอีกครั้ง",
    ),
    "not_found fifo": (
        "It is gone, in flight, or behind a held FIFO message. Wait, and run the command again.",
        "ข้อความนี้ไม่อยู่แล้ว ยัง in flight หรืออยู่หลังข้อความ FIFO ที่ Hold ไว้ ให้รอแล้วรันคำสั่งอีกครั้ง",
    ),
    "other_queue": (
        f"Its operation was redriven to {{queue}}. {AGAIN[0]}",
        f"operation นี้ถูก redrive ไปยัง {{queue}} แล้ว {AGAIN[1]}",
    ),
    "unknown_effect": (
        "An earlier send has no recorded result. Find out whether it arrived, and run the command again.",
        "การส่งครั้งก่อนไม่มีผลบันทึกไว้ ให้ตรวจว่าข้อความไปถึงหรือไม่ แล้วรันคำสั่งอีกครั้ง",
    ),
    "no_source": (
        "Its source queue is not certain. Name it with --reroute ORIGIN QUEUE.",
        "ไม่ทราบคิวต้นทางแน่ชัด ให้ระบุด้วย --reroute ORIGIN QUEUE",
    ),
    "name_queue": (
        "Held until you name their queue: {count}. {why} Pass --reroute {answer}",
        "Hold {count} ข้อความจนกว่าจะระบุคิว: {why} ให้ใส่ --reroute {answer}",
    ),
    "other_source": (
        "It came from {queue}. To send it elsewhere on purpose, pass --reroute ORIGIN QUEUE.",
        "ข้อความนี้มาจาก {queue} หากตั้งใจส่งไปคิวอื่น ให้ใส่ --reroute ORIGIN QUEUE",
    ),
    "no_dlq": (
        "{queue} has no DLQ, so a second failure can be lost. Give it a DLQ, or run the command again to accept that.",
        "คิว {queue} ไม่มี DLQ ข้อความที่ล้มเหลวซ้ำจึงอาจสูญหาย ให้ตั้ง DLQ หรือรันคำสั่งอีกครั้งเพื่อยอมรับความเสี่ยง",
    ),
    "worker_permission": (
        "A Celery task's retry can be lost. Give the workers of {queue} write permission on ^dlq-lab\\.redrive\\. and "
        "run the command again.",
        "การ retry ของ Celery อาจสูญหาย ให้กำหนดสิทธิ์ write บน ^dlq-lab\\.redrive\\. แก่ worker ของคิว {queue} "
        "แล้วรันคำสั่งอีกครั้ง",
    ),
    "key_changes": (
        "Routing keys would change to {queue}. Give this user configure, write and read permission on "
        "^dlq-lab\\.redrive\\. and write permission on that queue, or run the command again to accept the change.",
        "ค่า routing key จะเปลี่ยนเป็น {queue} ให้กำหนดสิทธิ์ configure, write และ read บน ^dlq-lab\\.redrive\\. "
        "และสิทธิ์ write บนคิวนั้นแก่ผู้ใช้นี้ หรือรันคำสั่งอีกครั้งเพื่อยอมรับการเปลี่ยนนี้",
    ),
    "other_dlq": (
        "{queue} gets a copy of each. If nobody has redriven them from there, and nobody will, run the command again "
        "to state that.",
        "คิว {queue} ได้รับสำเนาของทุกข้อความด้วย หากยังไม่มีใคร redrive จากคิวนั้น และจะไม่มีใครทำ ให้รันคำสั่งอีกครั้งเพื่อยืนยัน",
    ),
    "same_queue": ("{queue} is both the DLQ and the destination.", "คิว {queue} เป็นทั้ง DLQ และปลายทาง"),
    "wrong_region": (
        "Expected {queue} but found {found}. Check the queue and --region.",
        "ต้องการ {queue} แต่พบ {found} ให้ตรวจชื่อคิวและ --region",
    ),
    "redrive_policy": (
        "{queue} has its own redrive policy, as a work queue does, so reading could move its messages. Nothing was "
        "read. Name its DLQ instead; if this is the DLQ, remove that policy first.",
        "คิว {queue} มี redrive policy ของตัวเองเหมือนคิวงาน การอ่านจึงอาจย้ายข้อความ ยังไม่ได้อ่านข้อความใด "
        "ให้ระบุ DLQ ของคิวนี้แทน หากคิวนี้เป็น DLQ ให้ลบ policy นั้นก่อน",
    ),
    "login_refused": (
        "The broker refused the user, password or virtual host. Check --amqp-url or DLQ_LAB_AMQP_URL.",
        "broker ปฏิเสธชื่อผู้ใช้ รหัสผ่าน หรือ virtual host ให้ตรวจ --amqp-url หรือ DLQ_LAB_AMQP_URL",
    ),
    "unreachable": (
        "The broker does not answer. Check its host and port, and your network.",
        "broker ไม่ตอบ ให้ตรวจ host, port และเครือข่าย",
    ),
    "no_such_queue": (
        "The broker has no queue {queue}. Check its name, and the virtual host or region.",
        "ไม่พบคิว {queue} ใน broker ให้ตรวจชื่อคิว และ virtual host หรือ region",
    ),
}
