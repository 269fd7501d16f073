// What each messaging pattern teaches, in Thai.
import type { PatternName } from '../../../core/types/patterns.ts';
import type { Lesson } from './words.en.ts';

export const lessons: Record<PatternName, Lesson> = {
  outbox: {
    title: 'Transactional outbox',
    setup: 'service ต้องบันทึก order และ publish event แต่ไม่มี transaction ที่ครอบทั้งฐานข้อมูลและ broker',
    question: 'ปกติการเขียนทั้งสองแห่งสำเร็จ และลูกค้าได้ของ ถ้า service crash ระหว่างการเขียนสองครั้งนี้จะเกิดอะไรขึ้น',
    stages: [
      {
        title: 'บันทึก แล้วจึง publish',
        result: 'service crash ระหว่างการเขียนสองแห่ง (dual write) order ถูกบันทึกแล้วแต่ไม่มี event จึงไม่มีการส่งของ',
        next: 'เพิ่ม outbox',
      },
      {
        title: 'มี outbox',
        result: 'crash ที่จุดเดิม แต่ event ถูกบันทึกลงตาราง outbox ใน transaction เดียวกับ order แล้ว relay จึงอ่านไป publish ได้',
        next: 'ลองให้ relay crash',
      },
      { title: 'เมื่อ relay crash', result: 'relay crash หลัง publish และก่อน mark แถว จึง publish ซ้ำ ลูกค้าได้พัสดุสองชิ้น', next: 'ข้าม ID ที่เคยเห็น' },
      {
        title: 'ข้าม ID ที่เคยเห็น',
        result: 'ยังได้พัสดุสองชิ้น เพราะ publish แต่ละครั้งสร้าง ID ใหม่ (m1, m2) consumer จึงไม่รู้ว่าซ้ำ',
        next: 'ใช้ ID ที่เก็บไว้',
      },
      {
        title: 'Publish ด้วย ID ที่เก็บไว้',
        result: 'ทั้งสองข้อความใช้ ID ของแถว outbox ตัวที่สองจึงถูกข้าม transactional outbox ทำให้ event ไม่หาย แต่ต้องใช้คู่กับ idempotent consumer',
      },
    ],
    takeaway: {
      summary:
        'outbox บันทึก event ใน transaction เดียวกับข้อมูล และให้ ID ที่คงที่ จากนั้น relay จึง publish โดย poll ตาราง (polling publisher) หรืออ่าน log ของฐานข้อมูล (log tailing) ทั้งสองแบบ crash ก่อนบันทึกความคืบหน้าได้ การส่งจึงเป็น at-least-once และ consumer ต้องเป็น idempotent',
      systems: {
        Debezium: 'outbox event router เป็น relay แบบ log tailing และใส่ id ของแถวไว้ใน header เพื่อใช้กรองข้อความซ้ำ',
        SQS: 'FIFO queue ทิ้งข้อความที่มี MessageDeduplicationId ซ้ำ แต่เฉพาะภายใน 5 นาที',
      },
    },
    limits: 'client ไม่ retry คำขอ และ consumer ไม่ crash',
  },
  upsert: {
    title: 'Upsert หรือตาราง deduplication',
    setup: 'ลูกค้าย้ายไปเชียงใหม่ (v1) แล้วย้ายไปภูเก็ต (v2) consumer บันทึกที่อยู่และส่ง SMS ยืนยันทุกครั้ง',
    question: 'upsert คือเพิ่มแถวใหม่หรือเขียนทับแถวเดิม จึงดูเหมือนทำซ้ำได้ ถ้าข้อความเก่ามาถึงอีกครั้งจะเกิดอะไรขึ้น',
    stages: [
      {
        title: 'Upsert อย่างเดียว',
        result: 'v1 มาถึงอีกครั้งหลัง v2 และเขียนทับ ลูกค้าอยู่ภูเก็ตแล้ว แต่ฐานข้อมูลกลับเป็นเชียงใหม่',
        next: 'เพิ่มตาราง deduplication',
      },
      {
        title: 'มีตาราง deduplication',
        result: 'ตารางมี ID m1 อยู่แล้ว ที่อยู่จึงยังเป็นภูเก็ต แต่ต้องเก็บทุก ID ไว้ ตารางจึงโตขึ้นเรื่อย ๆ',
        next: 'ใช้ version guard แทน',
      },
      {
        title: 'มี version guard',
        result: 'guard เขียนเฉพาะ version ที่ใหม่กว่าในแถว จึงปฏิเสธ v1 ที่มาช้าได้โดยไม่ต้องมีตาราง แล้ว SMS ปลอดภัยด้วยไหม',
        next: 'ลอง crash ก่อน commit',
      },
      {
        title: 'มี version guard แต่เกิด crash',
        result: 'crash ทำให้แถว rollback กลับเป็น v1 แต่ SMS อยู่นอก transaction จึงเรียกคืนไม่ได้ และถูกส่งซ้ำตอน retry',
        next: 'เพิ่ม idempotency key',
      },
      {
        title: 'Version guard + idempotency key',
        result: 'version guard หรือตาราง deduplication ปกป้องข้อมูลในแถว ส่วนการเรียกระบบภายนอกอย่าง SMS ต้องมี idempotency key',
      },
    ],
    takeaway: {
      summary:
        'upsert ด้วย business ID เหมาะกับข้อความที่มีสถานะใหม่ครบทั้งก้อน และต้องมี version guard กันข้อความซ้ำที่มาช้า ตาราง deduplication ใช้ได้กับการเขียนทุกแบบ รวมถึง “เพิ่ม ฿100” แต่ตารางจะโต และ ID ที่ลบไปแล้วป้องกันอะไรไม่ได้ ทั้งสองวิธีไม่ครอบคลุมการเรียกระบบภายนอก ซึ่งต้องใช้ idempotency key ที่ผู้ให้บริการรองรับ',
      systems: {
        PostgreSQL: 'INSERT … ON CONFLICT DO UPDATE … WHERE แถวที่ไม่ผ่านเงื่อนไขจะไม่ถูกแก้',
        Stripe: 'idempotency key อาจถูกลบเมื่ออายุครบ 24 ชั่วโมง จึงกันข้อความซ้ำที่มาช้ากว่านั้นไม่ได้',
      },
    },
    limits: 'มี consumer ตัวเดียวและประมวลผลตามลำดับ',
  },
  'exactly-once': {
    title: 'Exactly-once ครอบคลุมแค่ไหน',
    setup: 'worker อ่านคำสั่งจ่ายเงินจาก Kafka เรียกธนาคาร แล้วเขียนใบเสร็จลงอีก topic หนึ่ง',
    question: 'หนึ่งคำสั่งควรจ่ายครั้งเดียวและได้ใบเสร็จใบเดียว ถ้า worker crash ก่อน commit offset (ตำแหน่งที่อ่านถึง) จะเกิดอะไรขึ้น',
    stages: [
      {
        title: 'ไม่มี transaction',
        result: 'worker crash ก่อน commit offset ทุกขั้นจึงถูกทำใหม่ ได้ใบเสร็จสองใบและจ่ายสองครั้ง',
        next: 'ใช้ Kafka transaction',
      },
      {
        title: 'มี Kafka transaction',
        result: 'ใบเสร็จใบแรกถูก abort ปลายทางจึงอ่านได้ใบเดียว แต่ธนาคารอยู่นอก transaction และจ่ายไปสองครั้ง',
        next: 'ส่ง idempotency key',
      },
      {
        title: 'Transaction + idempotency key',
        result:
          'เรียกสองครั้ง จ่ายครั้งเดียว exactly-once มีผลแค่ใน Kafka นอกนั้นต้องใช้ at-least-once คู่กับการประมวลผลแบบ idempotent เรียกว่า effectively-once',
      },
    ],
    takeaway: {
      summary:
        'Kafka transaction commit record ขาออกและ offset ขาเข้าพร้อมกัน exactly-once จึงเป็นจริงจาก topic ถึง topic สำหรับ consumer ที่ใช้ read_committed แต่โค้ดยังรันซ้ำหลัง crash รวมถึงทุกการเรียกที่อยู่นอก Kafka สิ่งที่รับประกันได้จริงแบบ end-to-end คือ effectively-once: การส่งแบบ at-least-once บวกการประมวลผลแบบ idempotent',
      systems: {
        Kafka: 'ตั้ง transactional.id ที่ producer และ isolation.level=read_committed ที่ consumer ค่าเริ่มต้นคือ read_uncommitted',
        SQS: 'FIFO deduplication ทิ้งการส่งซ้ำภายใน 5 นาที แต่ไม่ครอบคลุมสิ่งที่ consumer ทำ',
        Stripe: 'retry ด้วย Idempotency-Key และพารามิเตอร์เดิมจะได้ผลของครั้งแรก',
      },
    },
    limits: 'ธนาคารยังจำ idempotency key ได้ตอนที่ worker เริ่มใหม่',
  },
  rebalance: {
    title: 'Rebalance และการ commit offset',
    setup: 'Kafka มีรายการเติมเงิน record 0 ถึง 5 และจำว่าต้องอ่านต่อที่ใด (offset) เมื่อ rebalance จะเปลี่ยนตัวผู้อ่าน',
    question: 'Consumer A ทำ record 0, 1, 2 แล้ว commit ว่า “อ่านต่อที่ 3” ถ้าเกิด rebalance ก่อน commit จะเป็นอย่างไร',
    stages: [
      {
        title: 'Commit หลังจบแต่ละ batch',
        result: 'Consumer A ทำ 0, 1, 2 แล้วแต่ commit ไม่ทัน ค่าใน Kafka จึงยังเป็น “อ่านต่อที่ 0” ทำให้ Consumer B เติมเงินซ้ำ',
        next: 'Commit หลังทุก record',
      },
      {
        title: 'Commit หลังทุก record',
        result: 'ทำเสร็จหนึ่ง record ก็ commit ค่า offset + 1 ทันที แต่ record 2 ยัง commit ไม่ทัน จึงถูกทำซ้ำอยู่ดี',
        next: 'ทำ handler ให้ idempotent',
      },
      {
        title: 'Handler เป็น idempotent',
        result: 'record เดิมยังถูกส่งซ้ำ แต่ idempotent handler จำ ID ไว้ในฐานข้อมูลด้วย transaction เดียวกับการเติมเงิน ทำให้ Consumer B ข้ามตัวซ้ำได้',
      },
    ],
    takeaway: {
      summary:
        'หลัง rebalance partition จะถูกอ่านต่อจาก offset ที่ commit ไว้ ทุกอย่างที่ประมวลผลหลัง commit ครั้งล่าสุดจึงถูกส่งซ้ำ แม้ไม่มีอะไร crash ถ้า commit ก่อนประมวลผล record จะหายแทน จึงควร commit หลังประมวลผลและทำ handler ให้ idempotent การ commit ตอนถูกถอน partition ช่วยได้ใน rebalance ที่วางแผนไว้ แต่ช่วยไม่ได้เมื่อ consumer poll ไม่ทันกำหนดไปแล้ว',
      systems: {
        Kafka: 'consumer ที่ไม่ poll ภายใน max.poll.interval.ms (ค่าเริ่มต้น 5 นาที) จะเสีย partition ไป',
      },
    },
    limits: 'consumer ตัวเก่าหยุดทันที แต่ในระบบจริงอาจยังทำงานซ้อนกับตัวใหม่',
  },
};
