// What each messaging pattern teaches, in Thai.
import type { PatternName } from '../../../core/types/patterns.ts';
import type { GuideWords, Lesson } from './words.en.ts';

export const lessons: Record<PatternName, Lesson> = {
  outbox: {
    title: 'ปัญหา dual write',
    takeaway: {
      summary:
        '[#outbox:outbox] บันทึก [#event:event] ใน [#transaction:transaction] เดียวกับข้อมูล และให้ ID ที่คงที่ จากนั้น [#relay:relay] จึง [#publish:publish] แบบ [#atLeastOnce:at-least-once] ฝั่ง [#consumer:consumer] จึงต้องเป็น [#idempotent:idempotent]',
      more: 'Relay ทำงานโดย poll ตาราง (polling publisher) หรืออ่าน log ของฐานข้อมูล (log tailing) ทั้งสองแบบ อาจ crash ก่อนทำเครื่องหมายว่าส่งแล้ว ข้อความที่ publish ซ้ำจะได้ ID ใหม่จาก broker แต่ outbox ID ไม่เปลี่ยน จึงให้กันรายการซ้ำด้วย outbox ID',
      systems: {
        Debezium: 'outbox event router เป็น relay แบบ log tailing และใส่ id ของแถวไว้ใน header เพื่อใช้กรองข้อความซ้ำ',
        SQS: 'FIFO queue ทิ้งข้อความที่มี MessageDeduplicationId ซ้ำ แต่เฉพาะภายใน 5 นาที',
      },
    },
    limits: 'client ไม่ retry คำขอ และ consumer ไม่ crash',
  },
  upsert: {
    title: 'ข้อความเก่ามาถึงช้า',
    takeaway: {
      summary:
        'หลัง retry หรือ [#redrive:redrive] ข้อความเก่าอาจเพิ่งมาถึงเป็นครั้งแรก ซึ่งตาราง ID กันไม่ได้ ถ้าแต่ละข้อความมีข้อมูลล่าสุดครบทุกฟิลด์ ให้เขียนเฉพาะเมื่อ version ใหม่กว่า',
      more: 'ตาราง deduplication กันข้อความซ้ำได้กับการเขียนทุกแบบ รวมถึง “เพิ่ม ฿100” แต่ตารางจะโต และ ID ที่ลบไปแล้วป้องกันอะไรไม่ได้ ทั้งตารางและ version guard ไม่ครอบคลุมการเรียกระบบภายนอก ซึ่งต้องใช้ idempotency key ที่ผู้ให้บริการรองรับ',
      systems: {
        PostgreSQL: 'INSERT INTO t … ON CONFLICT (id) DO UPDATE … WHERE t.version < EXCLUDED.version จะแก้แถวก็ต่อเมื่อข้อความมี version ใหม่กว่า',
        Stripe: 'idempotency key อาจถูกลบเมื่ออายุครบ 24 ชั่วโมง จึงกันข้อความซ้ำที่มาช้ากว่านั้นไม่ได้',
      },
    },
    limits: 'มี consumer ตัวเดียวและประมวลผลทีละข้อความ',
  },
  'exactly-once': {
    title: 'Exactly-once ครอบคลุมแค่ไหน',
    takeaway: {
      summary:
        '[#kafkaTransaction:Transaction ของ Kafka] บันทึกผลลัพธ์ที่เขียนออกไปพร้อมกับตำแหน่งที่อ่านถึง ([#offset:offset]) ดังนั้น [#exactlyOnce:exactly-once] จึงเป็นจริงจาก topic ถึง topic สำหรับ [#consumer:consumer] ที่ใช้ read_committed แต่โค้ดยังรันซ้ำหลัง crash รวมถึงทุกการเรียกที่อยู่นอก Kafka',
      more: 'สิ่งที่รับประกันได้จริงตลอดทั้งระบบคือ effectively-once: การส่งแบบ at-least-once บวกการประมวลผลแบบ idempotent',
      systems: {
        Kafka:
          'ตั้ง transactional.id ที่ producer และ commit offset ด้วย sendOffsetsToTransaction แทน auto-commit ส่วน consumer ต้องตั้ง isolation.level=read_committed เพราะโดยค่าเริ่มต้น Java client จะอ่าน record ที่ถูก abort ด้วย ส่วน librdkafka ใช้ read_committed เป็นค่าเริ่มต้น',
        SQS: 'FIFO deduplication ทิ้งการส่งซ้ำภายใน 5 นาที แต่ไม่ครอบคลุมสิ่งที่ consumer ทำ',
        Stripe: 'retry ด้วย Idempotency-Key และพารามิเตอร์เดิมจะได้ผลของครั้งแรก',
      },
    },
    limits: 'ธนาคารยังจำ idempotency key ได้ตอนที่ worker เริ่มใหม่',
  },
  rebalance: {
    title: 'Rebalance และการ commit offset',
    setup: 'Kafka มีรายการเติมเงิน record 0 ถึง 5 และจำว่าต้องอ่านต่อที่ใด (offset) เมื่อ rebalance จะเปลี่ยนตัวผู้อ่าน',
    takeaway: {
      summary:
        'หลัง rebalance ตัว consumer ใหม่จะอ่านต่อจาก offset ที่ commit ไว้ ทุกอย่างที่ประมวลผลหลัง commit ครั้งล่าสุดจึงถูกส่งซ้ำ แม้ไม่มีอะไร crash ถ้า commit ก่อนประมวลผล ข้อมูลจะหายแทน จึงควร commit หลังประมวลผลและทำ handler ให้ idempotent การ commit ตอนถูกถอน partition ช่วยได้ใน rebalance ที่วางแผนไว้ แต่ช่วยไม่ได้เมื่อ consumer poll ไม่ทันกำหนดไปแล้ว',
      systems: {
        Kafka: 'consumer ที่ไม่ poll ภายใน max.poll.interval.ms (ค่าเริ่มต้น 5 นาที) จะเสีย partition ไป',
      },
    },
    limits: 'consumer ตัวเก่าหยุดทันที แต่ในระบบจริงอาจยังทำงานซ้อนกับตัวใหม่',
  },
};

export const rebalanceGuide: GuideWords = {
  question: 'Consumer A ทำ record 0, 1, 2 แล้ว และกำลังจะ commit ว่า “อ่านต่อที่ 3” ถ้าเกิด rebalance ก่อน commit จะเป็นอย่างไร',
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
};
