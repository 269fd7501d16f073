// What each scene teaches, in Thai.
import type { Lessons } from '../lessons.ts';

export const lessons: Lessons = {
  poison: {
    title: 'Poison message และ head-of-line blocking',
    setup: 'poison message ล้มเหลวทุกครั้ง ระหว่างที่ consumer ยัง retry อยู่ ข้อความข้างหลังใน partition เดียวกันต้องรอทั้งหมด',
    worlds: ['Retry ไม่จำกัด', 'Retry queue + DLQ'],
    summary:
      'การ retry [#poison:poison message] ใน [#partition:partition] เดิมโดยไม่จำกัดครั้งจะบล็อกทั้ง partition เรียกว่า [#blocking:head-of-line blocking] ให้แยกไป retry ในอีกคิวหนึ่งโดยรอนานขึ้นทุกครั้ง ([#backoff:backoff]) แล้วย้ายเข้า [#dlq:dead-letter queue (DLQ)] เมื่อครบกำหนด ในที่นี้คือ retry 5 ครั้ง ข้อเสียคือข้อความที่มาทีหลังอาจแซงข้อความที่รอ retry จึงเสร็จผิดลำดับ อีกวิธีที่ใช้กันคือ retry ที่เดิม 5 ครั้งแล้วจึงย้ายเข้า DLQ ซึ่งรักษาลำดับไว้ได้ แต่ทั้ง partition ต้องรอ',
    systems: {
      SQS: 'RedrivePolicy ย้ายข้อความเข้า DLQ เมื่อรับครบ maxReceiveCount ครั้งแล้วยังไม่สำเร็จ ส่วน head-of-line blocking เกิดเฉพาะใน message group ของคิว FIFO ไม่เกิดกับคิวแบบ standard',
      Kafka:
        'ใน consumer group โค้ดของคุณต้องส่งเข้า retry topic และ dead-letter topic เอง ส่วน sink ของ Kafka Connect ต้องตั้งทั้ง errors.deadletterqueue.topic.name และ errors.tolerance=all จึงจะเก็บ record ที่เสียไว้แล้วทำงานต่อได้',
      RabbitMQ:
        'delivery-limit ของ quorum queue จำกัดจำนวนครั้งที่ส่ง แต่ต้องตั้ง dead-letter exchange ด้วย ไม่เช่นนั้นข้อความจะถูกลบ ให้คืนข้อความเข้าคิวด้วย basic.reject เพราะตั้งแต่เวอร์ชัน 4.3 เป็นต้นไปจะไม่นับครั้งที่ใช้ basic.nack',
    },
    note: {
      title: 'บันทึก design ที่เลือก',
      text: 'การส่งเข้า DLQ กับการ commit offset เป็นการเขียนสองครั้ง และอาจ crash ระหว่างกลางได้ ระบบของคุณใช้แบบไหน: ส่งเข้า DLQ และรอการยืนยันก่อน commit โดยกันซ้ำด้วย event ID, เก็บ DLQ เป็นตารางใน transaction เดียวกับ offset หรือใช้ transaction ของ Kafka ให้เขียนแบบที่เลือกพร้อมเหตุผลไว้ใน design doc ส่วนการ commit ก่อนอาจทำให้ข้อความหาย',
    },
  },
  'second-reader': {
    title: 'Queue กับ log ต่างกันอย่างไร',
    setup: 'service billing อ่านอยู่ก่อนแล้ว ส่วน analytics เริ่มอ่านช้าไปหนึ่งนาที และต้องการข้อความก่อนหน้านั้นด้วย',
    worlds: ['Queue', 'Log'],
    summary:
      'queue ลบข้อความทันทีที่ [#ack:ack] ส่วน [#log:log] เช่น topic ของ [#kafka:Kafka] จะเก็บไว้ โดยกลุ่มผู้อ่านของแต่ละ service ([#offset:consumer group]) จำ offset ของตัวเอง งานที่ทำแล้วจบให้ใช้ queue ส่วน [#event:event] ที่หลาย service ต้องอ่านหรือ replay ให้ใช้ log',
    systems: {
      SQS: 'เป็น queue เมื่อเรียก DeleteMessage แล้ว service อื่นจะอ่านข้อความนั้นไม่ได้อีก แต่ละ service จึงต้องมีคิวของตัวเองตั้งแต่ก่อนส่งข้อความ',
      Kafka:
        'เป็น log ให้ service ใหม่ใช้ group.id ของตัวเอง และตั้ง auto.offset.reset=earliest ก่อนเริ่มอ่านครั้งแรก เพราะค่าเริ่มต้นคือ latest ซึ่งข้ามข้อความก่อนหน้า',
      RabbitMQ: 'queue ลบข้อความที่ ack แล้ว ส่วน stream ยังเก็บไว้ ถ้าต้องการข้อความก่อนหน้า ให้อ่าน stream ด้วย x-stream-offset=first',
    },
    note: {
      title: 'กรณีศึกษา: DoorDash ย้ายจาก RabbitMQ ไป Kafka',
      text: 'DoorDash เคยรันงานเบื้องหลังด้วย Celery และ RabbitMQ พอโหลดสูงขึ้น broker ก็เริ่มไม่เสถียร และเพราะทุกงานพึ่ง broker นี้ ระบบจึงล่มตามไปด้วย ทีมย้ายไป Kafka พร้อมสร้าง service สำหรับส่งงานโดยเฉพาะ แล้วรายงานว่าไม่เจอเหตุล่มแบบเดิมอีก ขีดจำกัดของ broker จึงอาจแสดงออกมาเป็นระบบล่มแทนที่จะเป็น throughput ต่ำ และถ้าเปลี่ยนแค่ broker โดยไม่ออกแบบเส้นทางของงานใหม่ ปัญหาก็มักย้ายไปเกิดที่อื่น',
      link: 'อ่านบทความของ DoorDash',
    },
  },
  replay: {
    title: 'Replay และ idempotent consumer',
    setup: 'ในวินาทีที่ 90 ระบบ billing ถอย offset ไปหนึ่งนาที ข้อความช่วงนั้นจึงถูกส่งมาอีกครั้ง',
    worlds: ['ไม่กันข้อความซ้ำ', 'Idempotent consumer'],
    fix: 'แก้: กันข้อความซ้ำ',
    conclusion: 'replay ปลอดภัยก็ต่อเมื่อ consumer เป็น idempotent',
    summary: 'replay ทำให้ side effect เกิดซ้ำ เว้นแต่ consumer เป็น idempotent คือบันทึก ID ของข้อความใน transaction เดียวกับงาน และข้าม ID ที่เคยทำแล้ว',
    systems: {
      Kafka: 'หยุด consumer ใน group ก่อน แล้วย้อน offset ด้วย kafka-consumer-groups.sh --reset-offsets ถ้าไม่ใส่ --execute จะแค่แสดงผลล่วงหน้า',
      RabbitMQ: 'x-stream-offset ทำให้ consumer ของ stream เริ่มอ่านจาก offset หรือเวลาก่อนหน้า จึงได้รับข้อความที่เคยประมวลผลแล้วด้วย',
      PostgreSQL: 'ใน transaction เดียวกับงาน ให้ INSERT ค่า ID ของข้อความลงคอลัมน์ที่เป็น unique ด้วย ON CONFLICT DO NOTHING ถ้าไม่มีแถวเพิ่ม ให้ข้ามงานนั้น',
    },
  },
  'idle-consumers': {
    title: 'จำนวน partition จำกัดการทำงานขนาน',
    setup: 'มี consumer 8 ตัวแต่มีแค่ 4 partition จึงว่างอยู่ 4 ตัวทั้งที่ backlog โตขึ้นเรื่อย ๆ',
    worlds: ['4 partition', '8 partition'],
    fix: 'แก้: เพิ่ม partition',
    conclusion: 'consumer group ทำงานขนานได้ไม่เกินจำนวน partition',
    summary: 'จำนวน partition คือเพดานของจำนวน consumer ที่ทำงานพร้อมกันได้ใน group เดียว ควรเผื่อ partition ให้พอกับช่วงพีกก่อนเพิ่ม consumer',
    systems: {
      Kafka: 'consumer group ให้ consumer อ่านได้ partition ละตัวเดียว ส่วน share group (Kafka 4.2) อ่านร่วมกันได้หลายตัว',
      SQS: 'คิว FIFO ส่งข้อความของแต่ละ message group ให้ consumer ทีละตัว จึงทำงานพร้อมกันได้ไม่เกินจำนวน group',
    },
  },
  guarantees: {
    title: 'At-least-once กับ at-most-once',
    setup: 'consumer crash ราว 1% ของการประมวลผล จังหวะที่ ack เป็นตัวกำหนดว่าข้อความจะซ้ำหรือหาย',
    worlds: ['At-least-once', 'At-most-once', 'Idempotent consumer'],
    fix: 'แก้: กันข้อความซ้ำ',
    conclusion: 'ให้ใช้ at-least-once คู่กับ idempotent consumer',
    summary:
      'ack หลังประมวลผล (at-least-once) งานอาจซ้ำ ack ก่อน (at-most-once) งานอาจหาย ให้ใช้ at-least-once คู่กับ idempotent consumer ผลจึงเกิดครั้งเดียว',
    systems: {
      SQS: 'ack ด้วย DeleteMessage ถ้าไม่เรียก ข้อความจะถูกส่งซ้ำเมื่อหมด visibility timeout',
      Kafka: 'commit offset หลังประมวลผลคือ at-least-once ถ้า commit ก่อนคือ at-most-once',
      RabbitMQ: 'เรียก basic.ack หลังประมวลผลคือ at-least-once ส่วน auto-ack คือ at-most-once',
    },
  },
  'retry-storm': {
    title: 'Retry storm',
    setup: 'API ล่มสองวินาที แล้วทุก call ที่ล้มเหลวก็ retry ในอีกแปดวินาทีพอดี',
    worlds: ['Backoff คงที่', 'Backoff พร้อม jitter'],
    summary: 'request ที่ล้มเหลวพร้อมกันจะ retry พร้อมกันจนระบบรับไม่ไหวอีกรอบ เรียกว่า retry storm ให้ใช้ [#backoff:exponential backoff] คู่กับ jitter',
    more: 'Jitter สุ่มเวลารอให้ retry กระจายออกไป ส่วน backoff ช่วยให้ยังเหลือโอกาส retry เมื่อระบบล่มนาน ซึ่งเป็นกรณีที่ jitter อย่างเดียวได้ผลแย่กว่า',
    systems: {
      SQS: 'เมื่อล้มเหลว ให้เรียก ChangeMessageVisibility โดยสุ่มเวลารอ และเพิ่มเพดานของเวลาที่สุ่มเป็นสองเท่าทุกครั้ง',
      Kafka:
        'consumer ต้องทำ backoff และ jitter เอง โดยเรียก pause() กับ partition ของ retry topic แล้ว resume() เมื่อครบเวลา ระหว่างรอต้องเรียก poll() ต่อไป ไม่เช่นนั้นจะเสีย partition',
    },
  },
  'lag-in-time': {
    title: 'Lag เป็นจำนวนข้อความหรือเป็นเวลา',
    setup: 'Consumer กลับมาหลังระบบล่ม และพบ backlog 40,000 ข้อความ\nแล้วเราตามหลังอยู่นานแค่ไหน?',
    worlds: ['Consumer 2 ตัว', 'Consumer 20 ตัว'],
    fix: 'แก้: เพิ่ม consumer',
    conclusion: 'ให้รายงาน lag เป็นเวลา เพราะเป็นสิ่งที่ลูกค้ารู้สึกได้',
    summary: 'ให้วัด consumer lag เป็นเวลา คืออายุของข้อความที่รอนานที่สุด\nทุกคนเข้าใจคำว่า “ตามหลัง 4 นาที” แต่ “40,000 ข้อความ” จะมากหรือน้อยขึ้นกับปริมาณงาน',
    more: 'เวลาที่ใช้ตามให้ทันเท่ากับ backlog ÷ (อัตราอ่าน − อัตราเข้า) เมื่อมีข้อความใหม่วินาทีละ 10 ถ้าอ่านได้วินาทีละ 200 จะใช้ไม่กี่นาที แต่ถ้าได้แค่ 20 จะเกินหนึ่งชั่วโมง',
    systems: {
      SQS: 'ApproximateAgeOfOldestMessage คือ lag เป็นวินาที ส่วน ApproximateNumberOfMessagesVisible คือจำนวนข้อความที่ค้าง',
      Kafka:
        'เฝ้าดู offset ที่ commit แล้วจากนอก consumer ด้วย kafka-consumer-groups.sh --describe ส่วน records-lag-max นั้น consumer เป็นผู้รายงานเอง จึงไม่มีค่าตอนที่ consumer หยุด',
      RabbitMQ: 'messages_ready บอกจำนวนข้อความที่ค้าง แต่ไม่บอกว่ารอมานานเท่าไร',
    },
  },
  'lag-alert': {
    title: 'ตั้ง alert จากอายุข้อความ',
    setup: 'consumer หยุดทำงานตอนทราฟฟิกน้อย backlog มีแค่ราว 300 แต่ข้อความต้องรอถึงห้านาที',
    worlds: ['Consumer หยุดทำงาน', 'Consumer ปกติ'],
    conclusion: 'ให้ตั้ง alert จากอายุข้อความที่เก่าที่สุด ไม่ใช่ queue depth',
    summary:
      'alert ที่รอให้ค้างเกิน 1,000 ข้อความจะพลาดเหตุนี้ แต่กลับเตือนตอน burst ที่ไม่มีปัญหา จึงควรตั้ง alert จากอายุของข้อความที่เก่าที่สุด ลองทั้งสองแบบได้ใน “ทดลองเอง”',
    systems: {
      SQS: 'ตั้ง alert ที่ ApproximateAgeOfOldestMessage โดย standard queue จะไม่นับข้อความที่ถูกรับไปแล้วตั้งแต่ 3 ครั้ง จึงต้องตั้ง alert ที่ DLQ ด้วย',
      RabbitMQ:
        'คำนวณอายุจาก head_message_timestamp ได้ถ้า publisher ใส่ property timestamp แต่ค่านี้มีเฉพาะใน classic queue ส่วน quorum queue ต้องวัดอายุที่ consumer และเตือนเมื่อไม่มี ack',
    },
  },
  'hot-key': {
    title: 'Hot partition',
    setup: 'แบ่ง partition ตามร้านค้า แต่ 40% ของข้อความมาจากร้าน A',
    worlds: ['มี hot key', 'Key กระจายเท่ากัน'],
    summary:
      'ข้อความที่มี [#partition:partition] key เดียวกันไปลง partition เดียวกันเสมอ เพิ่ม partition จึงไม่ช่วยแก้ [#hot:hot key] ให้เลือก key ที่ละเอียดขึ้น เช่น ID ของลูกค้า โดยจะรับประกันลำดับได้เฉพาะภายใน key นั้น',
    systems: {
      Kafka: 'producer เลือก partition จาก hash ของ key ใน record จึงควรใช้ ID ของลูกค้าเป็น key เพื่อกระจายข้อความของร้านเดียวไปหลาย partition',
      SQS: 'คิว FIFO ส่งข้อความที่มี MessageGroupId เดียวกันให้ consumer ทีละตัว ให้ตั้งค่านี้เป็น ID ของลูกค้า เพื่อประมวลผลรายการของลูกค้าหลายคนพร้อมกัน',
      RabbitMQ: 'consistent hash exchange ส่ง routing key เดียวกันเข้าคิวเดียวกัน จึงไม่ได้แก้ hot key ด้วยตัวเอง ให้ใช้ ID ของลูกค้าเป็น routing key',
    },
  },
  'more-partitions': {
    title: 'การเพิ่ม partition กับลำดับข้อความ',
    setup: 'topic เพิ่มจาก 4 เป็น 12 partition ขณะที่ยังมี backlog',
    worlds: ['4 → 12 partition', 'จำนวน partition คงที่'],
    fix: 'แก้: คงจำนวนเดิม',
    conclusion: 'repartition ทำให้ key ย้ายที่ ถ้าจำเป็นต้องทำ ให้ระบาย backlog ก่อน',
    summary:
      'partition คำนวณจาก hash(key) % N เมื่อ N เปลี่ยน key จะย้ายที่ ข้อความใหม่จึงแซงข้อความเก่าได้ ควรเผื่อจำนวนไว้แต่แรก หรือหยุด producer และระบาย backlog ให้หมดก่อนเปลี่ยน',
    systems: {
      Kafka:
        'คำสั่ง kafka-topics.sh --alter --partitions ทำให้ลำดับสลับแบบนี้ได้ เพราะ key ย้าย partition แต่ record เดิมไม่ย้ายตาม และเพิ่มแล้วจะลดจำนวน partition ไม่ได้',
    },
  },
  retention: {
    title: 'Retention กับข้อมูลสูญหาย',
    setup: 'log เก็บข้อความไว้หนึ่งชั่วโมง แต่ consumer หยุดไปสองชั่วโมง',
    worlds: ['Retention 1 ชั่วโมง', 'Retention 3 ชั่วโมง'],
    fix: 'แก้: เพิ่ม retention',
    conclusion: 'retention ต้องนานกว่าช่วงที่ล่มรวมกับเวลาที่ใช้ตามให้ทัน',
    summary: 'retention ลบข้อความเก่าโดยไม่สนว่าอ่านแล้วหรือยัง จึงต้องตั้งให้นานกว่าช่วงที่ระบบอาจล่มรวมกับเวลาที่ใช้ตามให้ทัน และตั้ง alert ก่อน lag จะถึงค่านี้',
    systems: {
      SQS: 'เมื่อครบ MessageRetentionPeriod ข้อความจะถูกลบแม้ยังไม่มีใครอ่าน ค่าเริ่มต้นคือ 4 วัน และเพิ่มได้ถึง 14 วัน',
      Kafka: 'เพิ่ม retention.ms ของ topic เพื่อเก็บ record นานขึ้น แต่ถ้าตั้ง retention.bytes ไว้ ข้อมูลอาจถูกลบก่อนครบเวลา',
      RabbitMQ: 'เพิ่ม max-age ของ stream เพื่อเก็บข้อความนานขึ้น แต่ถ้าตั้ง max-length-bytes ไว้ ข้อความอาจถูกลบก่อนครบเวลา',
    },
  },
  'useful-age': {
    title: 'Consumer lag',
    setup: 'หลังระบบล่มสองชั่วโมง backlog ส่วนใหญ่เป็น OTP และการแจ้งเตือนที่หมดอายุ',
    worlds: ['ประมวลผลทั้งหมด', 'ข้ามข้อความหมดอายุ'],
    summary:
      '[#kafka:Kafka] นับ [#lag:consumer lag] เป็นจำนวนข้อความ แต่ควรตั้ง alert จากอายุของข้อความที่รอนานที่สุด เมื่อต้องตามให้ทัน ให้กำหนดอายุ ([#ttl:TTL]) แก่ข้อความแต่ละชนิด ข้อความที่หมดอายุให้ [#ack:ack] และนับไว้โดยไม่ต้องประมวลผล งานที่ยังมีประโยชน์จะได้เสร็จเร็วขึ้น คำขอชำระเงินก็หมดอายุได้ ให้ [#hold:Hold] ไว้แล้วถามลูกค้าอีกครั้ง ส่วน [#ledger:ledger] event บันทึกเงินที่เคลื่อนไปแล้ว จึงต้องประมวลผลให้ครบไม่ว่าจะช้าเพียงใด',
    systems: {
      Kafka:
        'ถ้าใช้ share group (Kafka 4.2) จะให้ consumer หลายตัวอ่าน partition เดียวกันได้ การเพิ่ม consumer จึงช่วยได้ แต่ข้อความจะไม่ถูกประมวลผลตามลำดับ',
      RabbitMQ:
        'ตั้ง expiration เฉพาะข้อความที่หมดอายุได้ หรือแยก queue ตามชนิดข้อความ อย่าตั้ง message-ttl กับ queue ที่ใช้ร่วมกัน เพราะ ledger event จะหมดอายุไปด้วย',
      SQS: 'ดู lag ได้จาก ApproximateAgeOfOldestMessage ส่วน TTL ให้ producer ใส่ timestamp ในข้อความแล้วให้ consumer ตรวจ อย่าใช้ SentTimestamp เพราะ redrive จะเริ่มนับใหม่',
    },
    note: {
      title: 'ต้องมีผู้อนุมัติก่อนทิ้ง backlog',
      text: 'ถ้าเพิ่ม consumer แล้วยังไม่ทัน อาจต้องทิ้งข้อความบางส่วน ซึ่งเป็นการตัดสินใจทางธุรกิจและย้อนกลับไม่ได้ ให้ตกลงกันก่อนเกิดเหตุว่า topic ไหนทิ้งได้และใครอนุมัติ เมื่อทิ้งจริงให้บันทึกผู้อนุมัติ ช่วง offset และจำนวนไว้ ส่วน ledger event ห้ามทิ้ง',
    },
  },
  drain: {
    title: 'การระบาย backlog',
    setup: 'คุณเพิ่ม consumer จาก 2 เป็น 16 ตัวเพื่อระบาย backlog แต่ topic มีแค่ 4 partition',
    worlds: ['4 partition', '16 partition'],
    fix: 'แก้: เพิ่ม partition',
    conclusion: 'partition ใหม่รับเฉพาะข้อความใหม่ จึงต้องเผื่อไว้ก่อนเกิด backlog',
    summary: 'เพิ่ม consumer ช่วยได้ไม่เกินจำนวน partition ส่วน partition ที่เพิ่มทีหลังรับได้เฉพาะข้อความใหม่และอาจทำให้ลำดับสลับ จึงควรเผื่อไว้ก่อนเกิดเหตุ',
    systems: {
      Kafka: 'ใน consumer group จะมี consumer ทำงานได้ไม่เกินจำนวน partition จึงควรตั้ง --partitions เผื่อไว้ตั้งแต่สร้าง topic',
      RabbitMQ: 'super stream คือ stream ที่แบ่งเป็น partition ให้ consumer หลายตัวอ่านพร้อมกัน ต้องสร้างไว้ก่อนจะมีข้อความค้าง',
    },
  },
  'run-book': {
    title: 'การเฝ้าระวัง DLQ',
    setup: 'มีข้อความเข้า DLQ ทุกวัน แต่ alert เตือนเมื่อเกิน 100 ข้อความเท่านั้น',
    worlds: ['เตือนเมื่อเกิน 100', 'เตือนตั้งแต่ข้อความแรก'],
    summary:
      'ถ้านาน ๆ ครั้งจึงมีข้อความเข้า [#dlq:DLQ] ให้ตั้ง alert ตั้งแต่ข้อความแรก\nถ้าเข้าบ่อยกว่านี้ ให้เปิด ticket แทน และเรียก [#onCall:on-call] เมื่อข้อความเก่าสุดรอนานเกินกำหนด',
    more: 'จะเตือนเมื่อจำนวนที่ค้าง (depth) มากกว่า 0 ก็ได้ แต่พอมีข้อความที่ Hold ค้างไว้ จะไม่เตือนอีก เพราะ CloudWatch alarm เตือนเฉพาะตอนที่สถานะเปลี่ยน และข้อความที่ Hold ไว้ทำให้สถานะค้างที่ ALARM ส่วน DLQ ที่ไม่มีใครดูเท่ากับข้อมูลหายโดยไม่รู้ตัว จึงต้องกำหนดผู้รับผิดชอบพร้อม runbook ถ้า alert เตือนบ่อย ให้แก้ต้นเหตุแทนการขยับเกณฑ์ขึ้น',
    systems: {
      SQS: 'ตั้ง CloudWatch alarm ด้วย metric math DIFF(m1) > 0 โดย m1 คือ ApproximateNumberOfMessagesVisible ของ DLQ ถ้ามีการลบข้อความในช่วงเดียวกัน อาจมองไม่เห็นข้อความที่เข้ามาใหม่ ส่วนคิวที่ว่างและไม่มีใครใช้เกิน 6 ชั่วโมงจะหยุดส่ง metric ทำให้ DIFF ไม่มีค่าก่อนหน้าให้เทียบ จึงควรตั้ง alarm ที่ m1 > 0 ไว้ด้วย และอย่าใช้ NumberOfMessagesSent เพราะไม่นับข้อความที่ย้ายเข้า DLQ โดยอัตโนมัติ',
      RabbitMQ: 'เปิด metric รายคิวใน Prometheus แล้วตั้ง alert ที่ delta(rabbitmq_queue_messages{queue="orders-dlq"}[5m]) > 0',
    },
  },
  redrive: {
    title: 'Redrive แบบจำกัดอัตรา',
    setup: 'คุณ redrive 10,000 ข้อความจาก DLQ กลับเข้าคิวที่ยังรับทราฟฟิกปกติอยู่',
    worlds: ['Redrive รวดเดียว', 'จำกัดวินาทีละ 20'],
    fix: 'แก้: จำกัดอัตรา',
    conclusion: 'redrive แบบ rate limit เหลือกำลังไว้ให้ทราฟฟิกปกติ',
    summary: 'redrive รวดเดียวทำให้ทราฟฟิกปกติต้องรอ ให้จำกัดอัตราโดยนับรวม retry ไม่ให้เกินกำลังที่เหลือ และส่งชุดเล็ก (canary) ก่อนเพื่อยืนยันว่าแก้ต้นเหตุแล้ว',
    systems: {
      SQS: 'จำกัดอัตราด้วย MaxNumberOfMessagesPerSecond ตอนเรียก StartMessageMoveTask ถ้าไม่ตั้ง ทาง SQS จะเลือกอัตราตามจำนวนข้อความที่ค้าง โดยไม่ดูว่า consumer รับไหวแค่ไหน',
      Kafka:
        'quota แบบ producer_byte_rate จำกัดจำนวนไบต์ต่อวินาทีของแต่ละ broker ให้ตั้งกับ client ID ที่แยกไว้ redrive โดยเฉพาะ ไม่เช่นนั้นข้อความปกติจะถูกจำกัดไปด้วย',
    },
  },
};
