// The words of the double refund, in Thai.
import type { RefundText } from './words.en.ts';

export const words: RefundText = {
  title: 'คืนเงินซ้ำสองครั้ง',
  headline: (owed) => `ยอดที่จ่าย (ขอคืน ${owed} บาท)`,
  baht: (amount) => `${amount} บาท`,
  decision: {
    unfixed: 'เรียกธนาคาร แล้วบันทึกผล',
    failure: ({ paid, owed }) => `AI agent คืนเงินให้ลูกค้า แต่ crash ก่อนบันทึกผล เมื่อ retry ธนาคารจึงจ่ายรวม ${paid} บาท แทนที่จะเป็น ${owed} บาท`,
    question: 'แก้อย่างไรให้จ่ายครั้งเดียว ไม่ว่า crash ตอนไหน?',
    result: ({ paid }) => `จ่าย ${paid}`,
    options: {
      transaction: {
        label: 'ครอบด้วย transaction ของฐานข้อมูล',
        verdict: 'ไม่ช่วย:',
        why: ({ paid }) => `ธนาคารอยู่นอก transaction การ rollback จึงลบแค่บันทึก แต่ไม่ดึงเงินกลับ ยอดจ่ายยังเป็น ${paid} บาท`,
      },
      keyed: {
        label: 'ส่งเลขอ้างอิงเดิมให้ธนาคารทุกครั้ง',
        verdict: 'นี่คือ idempotency key:',
        why: ({ paid }) => `ธนาคารรู้ว่าเป็น retry จึงจ่าย ${paid} บาทครั้งเดียว วิธีนี้ใช้ได้ก็ต่อเมื่อส่ง key และ argument เดิมทุกครั้ง`,
      },
      marked: {
        label: 'บันทึกว่าคืนแล้ว ก่อนเรียกธนาคาร',
        verdict: 'เงินไม่ถึงลูกค้า:',
        why: ({ paid }) => `ถ้า crash หลังบันทึกแต่ก่อนเรียกธนาคาร รอบ retry จะข้ามรายการนี้ ลูกค้าจึงได้ ${paid} บาท`,
      },
    },
  },
  diagram: {
    title: 'การคืนเงิน การ crash และการ retry',
    database: 'ฐานข้อมูล',
    agent: 'AI agent',
    bank: 'ธนาคาร',
    paid: (amount) => `จ่าย ${amount} บาท`,
    paidAgain: (amount) => `Retry: จ่ายอีก ${amount}`,
    deduplicated: 'Retry: ไม่จ่ายซ้ำ',
    mark: 'บันทึกว่าคืนแล้ว',
    skipped: 'Retry: พบบันทึก จึงข้าม',
    transaction: 'Transaction',
    crashed: 'Crash ก่อนบันทึกผล',
    crashedBeforeCall: 'Crash ก่อนเรียกธนาคาร',
    rolledBack: 'Crash: บันทึกถูก rollback',
  },
  stepByStep: 'ดูทีละขั้น',
  key: 'Idempotency key',
  variants: { plain: 'ไม่มี key', random: 'ใช้ key ใหม่ทุกครั้ง', keyed: 'ใช้ key เดิม' },
  position: 'ขั้น',
  moments: { asked: 'เริ่ม', called: 'เรียก', crashed: 'Crash', retried: 'Retry' },
  keys: {
    random: 'รอบนี้สุ่ม UUID เป็น key ทุกครั้งที่เรียก ซึ่งจะใช้ได้ก็ต่อเมื่อบันทึกไว้ก่อนเรียกครั้งแรก',
    keyed: 'รอบนี้บันทึก key ไว้กับคำขอ จึงส่งค่าเดิมทุกครั้ง',
  },
  steps: {
    asked: ({ owed }, key) => `ลูกค้าขอเงินคืน ${owed} บาท ${key}`,
    called: ({ paid }, key) => `ธนาคารจ่าย ${paid} บาทแล้ว แต่ agent ยังไม่ได้บันทึกผล ${key}`,
    crashed: (_, key) => `Agent เริ่มทำงานใหม่โดยไม่มีบันทึกว่าจ่ายเงินแล้ว จึงจะเรียกซ้ำ ${key}`,
    retried: ({ paid, owed }, key) => `ธนาคารจ่าย ${paid} บาทแทนที่จะเป็น ${owed} บาท ${key}`,
  },
  takeaway: {
    summary:
      'หลัง crash หรือ timeout ฝั่งที่เรียกไม่รู้ว่า request สำเร็จไปแล้วหรือยัง การ retry จึงอาจทำให้ side effect เกิดซ้ำ ให้กำหนด idempotency key หนึ่งค่าต่อหนึ่ง operation บันทึกไว้คู่กับ argument แล้วส่งทั้งสองอย่างตามเดิมทุกครั้ง ฝั่งรับจะเก็บค่านี้ไว้คู่กับผลลัพธ์ และทำ operation นั้นเพียงครั้งเดียว',
    systems: {
      Stripe: 'header Idempotency-Key ทำให้ได้ response แรกซ้ำ แม้จะเป็น 500 ถ้าใช้ key เดิมกับ parameter อื่นจะได้ error และ key อาจถูกลบหลัง 24 ชั่วโมง',
      SQS: 'MessageDeduplicationId ของ FIFO queue กันการส่งซ้ำภายใน 5 นาที แต่ consumer ยังต้อง idempotent',
      Kafka: 'enable.idempotence กันข้อความซ้ำจากการ retry ของ producer แต่ไม่ครอบคลุม API ที่ consumer เรียก',
      PostgreSQL:
        'ตั้งคอลัมน์ idempotency key เป็น UNIQUE แล้วใช้ INSERT … ON CONFLICT DO NOTHING ถ้าไม่มีแถวเพิ่ม ให้ rollback วิธีนี้ครอบคลุมเฉพาะการเขียนใน transaction เดียวกัน',
    },
  },
  fallback: 'ถ้า API ไม่รองรับ idempotency key ต้องทำอย่างไร',
  question: 'กรณีนี้ต้องมีคนตรวจสอบ ควร Hold งานไว้ตรวจที่จุดใด?',
  options: { asked: 'ก่อนเรียกครั้งแรก', called: 'ระหว่างเรียกครั้งแรก', crashed: 'ก่อน retry', retried: 'หลัง retry' },
  feedback: {
    asked: 'เร็วเกินไป: การคืนเงินครั้งแรกถูกต้องอยู่แล้ว และถ้าอนุมัติตอนนี้ การอนุมัตินั้นจะใช้กับการ retry ได้ด้วย',
    called: 'เร็วเกินไป: ตอนนี้ยังไม่มีอะไรผิดพลาด และธนาคารจ่ายเงินครั้งเดียวตามปกติ',
    crashed: 'ถูกต้อง: ยังไม่รู้ผลของการเรียกครั้งแรก จึงต้องตรวจกับธนาคารก่อน retry',
    retried: 'ช้าเกินไป: ธนาคารจ่ายเงินซ้ำไปแล้ว',
  },
  hold: 'ลอง Hold การเรียกนี้ในแล็บ DLQ',
  crashPoints: 'ลองจำลอง crash ที่จุดอื่น',
};
