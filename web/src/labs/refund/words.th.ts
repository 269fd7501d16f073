// The words of the double refund, in Thai.
import type { RefundText } from './words.en.ts';

export const words: RefundText = {
  title: 'Idempotency key ช่วยให้ retry ปลอดภัย',
  setup: 'AI agent คืนเงินให้ลูกค้า แต่ crash ก่อนบันทึกผล จึงต้อง retry ลูกค้าจะได้เงินซ้ำหรือไม่',
  results: {
    plain: {
      asked: (_, owed) => `ลูกค้าขอเงินคืน ${owed} บาท โดย agent มี tool สำหรับเรียก API ของธนาคาร`,
      called: (paid) => `ธนาคารจ่าย ${paid} บาทแล้ว นี่คือ side effect แต่ agent ยังไม่ได้บันทึกผล ลองจำลอง crash ตอนนี้`,
      crashed: () => 'Agent เริ่มทำงานใหม่โดยไม่มีบันทึกว่าจ่ายเงินแล้ว ระบบจึงถือว่างานยังไม่เสร็จและจะ retry',
      retried: (paid, owed) =>
        `Side effect เกิดซ้ำ: ธนาคารจ่าย ${paid} บาทแทนที่จะเป็น ${owed} ถ้ามี idempotency key ธนาคารจะรู้ว่าเป็น retry ใช้ UUID แบบสุ่มได้ไหม`,
    },
    random: {
      asked: () => 'ลองใหม่ คราวนี้ agent สุ่ม UUID ก่อนเรียกแต่ละครั้ง แล้วส่งไปเป็น idempotency key',
      called: (paid) => `ธนาคารจ่าย ${paid} บาท และเก็บ key ไว้คู่กับผลลัพธ์ ส่วน agent มี key อยู่แค่ในหน่วยความจำ ลองจำลอง crash ตอนนี้`,
      crashed: () => 'agent สุ่ม UUID เป็น key แล้ว crash ที่จุดเดิม key อยู่แค่ในหน่วยความจำจึงหายไปด้วย ตอน retry ต้องสุ่ม key ใหม่',
      retried: (paid, owed) => `ยังจ่ายซ้ำ: ${paid} บาทแทนที่จะเป็น ${owed} เพราะ key ใหม่คือคำขอใหม่ UUID ใช้ได้ก็ต่อเมื่อบันทึกไว้ก่อนเรียกครั้งแรก`,
    },
    keyed: {
      asked: () => 'ลองใหม่โดยใช้ ID ของการคืนเงินรายการนี้เป็น idempotency key ซึ่งเป็นค่าเดิมทุกครั้งที่ retry',
      called: (paid) => `ธนาคารจ่าย ${paid} บาท และเก็บ idempotency key ไว้คู่กับผลลัพธ์ ลองจำลอง crash ที่จุดเดิม`,
      crashed: () => 'crash ที่จุดเดิม แต่คราวนี้ idempotency key คือ ID ของการคืนเงิน ซึ่งบันทึกไว้กับคำขอแล้ว ตอน retry จึงส่ง key และ argument เดิม',
      retried: (paid) => `แก้ได้แล้ว: เรียกสองครั้ง แต่จ่าย ${paid} บาทครั้งเดียว ธนาคารพบ idempotency key เดิม จึงตอบด้วยผลที่เก็บไว้`,
    },
  },
  call: 'เรียก API ธนาคาร',
  retry: 'Retry',
  choices: { random: 'ลองสุ่ม UUID ทุกครั้ง', keyed: 'ใช้ ID ของการคืนเงิน' },
  variants: { plain: '1. ไม่มี idempotency key', random: '2. ใช้ key ใหม่ทุกครั้งที่เรียก', keyed: '2. มี idempotency key' },
  customer: 'ลูกค้า',
  agent: 'AI agent',
  bank: 'ธนาคาร',
  request: (amount) => `“ขอคืน ${amount} บาท”`,
  paid: (amount) => `จ่าย ${amount} บาทแล้ว`,
  crashed: 'Crash ก่อนบันทึกผล',
  paidAgain: (amount) => `จ่ายซ้ำอีก ${amount} บาท`,
  deduplicated: 'คำขอซ้ำ จึงไม่จ่ายอีก',
  reply: '“คืนเงินแล้ว”',
  ledger: (paid, owed) => `จ่ายแล้ว ${paid} บาท (ขอคืน ${owed} บาท)`,
  takeaway: {
    summary:
      'หลัง crash หรือ timeout ฝั่งที่เรียกไม่รู้ว่าคำขอสำเร็จไปแล้วหรือยัง การ retry จึงอาจทำให้ side effect เกิดซ้ำ ให้กำหนด idempotency key หนึ่งค่าต่อหนึ่ง operation บันทึกไว้คู่กับ argument แล้วส่งทั้งสองอย่างตามเดิมทุกครั้ง ฝั่งรับจะเก็บค่านี้ไว้คู่กับผลลัพธ์ และทำ operation นั้นเพียงครั้งเดียว',
    systems: {
      Stripe: 'header Idempotency-Key ทำให้ได้ response แรกซ้ำ แม้จะเป็น 500 ถ้าใช้ key เดิมกับ parameter อื่นจะได้ error และ key อาจถูกลบหลัง 24 ชั่วโมง',
      SQS: 'MessageDeduplicationId ของ FIFO queue กันการส่งซ้ำภายใน 5 นาที แต่ consumer ยังต้อง idempotent',
      Kafka: 'enable.idempotence กันข้อความซ้ำจากการ retry ของ producer แต่ไม่ครอบคลุม API ที่ consumer เรียก',
      PostgreSQL:
        'ตั้งคอลัมน์ idempotency key เป็น UNIQUE แล้วใช้ INSERT … ON CONFLICT DO NOTHING ถ้าไม่มีแถวเพิ่ม ให้ rollback วิธีนี้ครอบคลุมเฉพาะการเขียนใน transaction เดียวกัน',
    },
  },
  fallback: 'ถ้า API ไม่รองรับ idempotency key ต้องทำอย่างไร',
  question: 'กรณีนี้ต้องมีคนตรวจสอบ ควร Hold งานไว้ตรวจที่จุดใด',
  options: { asked: 'ก่อนเรียกครั้งแรก', called: 'ระหว่างเรียกครั้งแรก', crashed: 'ก่อน retry', retried: 'หลัง retry' },
  feedback: {
    asked: 'เร็วเกินไป การคืนเงินครั้งแรกถูกต้องอยู่แล้ว และถ้าอนุมัติตอนนี้ การอนุมัตินั้นจะใช้กับการ retry ได้ด้วย',
    called: 'เร็วเกินไป ตอนนี้ยังไม่มีอะไรผิดพลาด และธนาคารจ่ายเงินครั้งเดียวตามปกติ',
    crashed: 'ถูกต้อง ยังไม่รู้ผลของการเรียกครั้งแรก จึงต้องตรวจกับธนาคารก่อน retry',
    retried: 'ช้าเกินไป ธนาคารจ่ายเงินซ้ำไปแล้ว',
  },
  hold: 'ลอง Hold การเรียกนี้ในแล็บ DLQ',
  crashPoints: 'ลองจำลอง crash ที่จุดอื่น',
};
