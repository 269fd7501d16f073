// What the crash points say of an agent's run, in Thai.
import type { AgentText } from './words.en.ts';

export const words: AgentText = {
  seen: {
    again: 'คืนเงินซ้ำ เพราะ retry ตั้งแต่ต้นโดยไม่มีบันทึกว่าเคยคืนแล้ว ถ้าให้คนอนุมัติก่อนจะช่วยได้ไหม',
    hash: 'ยังคืนเงินซ้ำ เพราะ retry ใช้ argument เดิม การอนุมัติเดิมจึงยังใช้ได้',
    once: 'คืนเงินครั้งเดียว แต่ retry ถูก Hold รอคนตรวจ ถ้าจะให้ทำต่อเองต้องส่ง idempotency key ลองใช้ hash ของ argument ดู',
    wording: 'คืนเงินซ้ำ เพราะ model เปลี่ยนคำว่า “ชำรุด” เป็น “แตก” hash จึงเปลี่ยน และกลายเป็น idempotency key ใหม่',
    named: 'คืนเงินครั้งเดียว เพราะ retry ส่ง operation ID เดิมพร้อม argument ที่บันทึกไว้ ไม่ใช่ถ้อยคำใหม่ ผู้ให้บริการจึงตอบด้วยผลเดิม',
  },
  next: {
    hash: 'ให้อนุมัติก่อน',
    once: 'อนุมัติครั้งเดียว',
    wording: 'ใช้ hash',
    named: 'ใช้ operation ID',
  },
  checks: 'เช็กลิสต์ design review สำหรับ tool ที่มี side effect',
  checksLead: 'เลือกผลลัพธ์เพื่อดูการทำงานเมื่อมีและไม่มีมาตรการนั้น',
  check: {
    id: {
      ask: 'กำหนด idempotency key ก่อนเรียกครั้งแรกหรือไม่',
      why: 'model สร้าง tool call ID ใหม่ทุกครั้ง',
    },
    bound: {
      ask: 'การอนุมัติผูกกับ argument ชุดนั้นหรือไม่',
      why: 'model อาจเปลี่ยน argument หลังจากคนตรวจแล้ว',
    },
    once: {
      ask: 'การอนุมัติใช้ได้ครั้งเดียวหรือไม่',
      why: 'hash บอกว่าอนุมัติอะไร แต่ไม่จำกัดจำนวนครั้ง',
    },
    inquiry: {
      ask: 'ตรวจผลกับผู้ให้บริการก่อน retry หรือไม่',
      why: 'คำขอที่ timeout อาจสำเร็จไปแล้ว หรืออาจยังไปไม่ถึงในตอนที่ตรวจ',
    },
    limit: {
      ask: 'ทุกชั้นใช้ retry budget เดียวกันหรือไม่',
      why: 'client, tool, node และ workflow ต่างก็ retry เอง จำนวนครั้งจึงคูณกัน',
    },
  },
  without: 'ถ้าไม่มี',
  with: 'ถ้ามี',
  gates: {
    inquiry: 'เทียบกับคิว: gate ที่ตรวจ side effect',
    limit: 'เทียบกับคิว: ล้มเหลวสามครั้งแล้วเข้า DLQ',
  },
  copyChecks: 'คัดลอกเป็น Markdown',
  said: {
    title: 'Idempotency key สำหรับ AI agent',
    setup: 'agent คืนเงิน ฿10,000 ผ่านผู้ให้บริการชำระเงิน แต่ crash ก่อนจบงาน ระบบจึง retry',
    takeaway: {
      summary: 'การ retry งานของ agent ก็คือ at-least-once ทุก tool call จึงอาจเกิดซ้ำ ให้กำหนด operation ID ก่อนเรียก model แล้วส่งเป็น idempotency key',
      more: 'บันทึก argument ไว้คู่กับ ID และส่งชุดเดิมทุกครั้งที่ retry ส่วนการอนุมัติควรผูกกับ argument และใช้ได้ครั้งเดียว',
      systems: {
        Stripe: 'header Idempotency-Key ซึ่งเก็บไว้อย่างน้อย 24 ชั่วโมง ถ้าใช้ key เดิมกับ parameter ที่ต่างไปจะได้ error ถ้า parameter เหมือนเดิม API v1 จะตอบด้วย response ที่บันทึกไว้ แม้จะเป็น 500',
        SQS: 'MessageDeduplicationId กันการส่งซ้ำเข้าคิว FIFO ภายใน 5 นาที แต่ไม่ได้กัน tool call ซ้ำเมื่อคิวส่ง run เดิมมาอีกครั้ง',
        PostgreSQL: 'unique constraint บน operation ID จะปฏิเสธการเขียนซ้ำ แต่ครอบคลุมเฉพาะ transaction นั้น ไม่รวม API ภายนอกที่ tool เรียก',
      },
    },
    drag: 'คืนเงินไปแล้ว แต่งานยังไม่จบ กด “จำลอง crash” แล้วดูยอดที่ลูกค้าได้รับ',
    replaying: 'กำลังจำลอง… หลัง crash หรือได้รับอนุมัติ งานจะเริ่มใหม่จากขั้นแรก',
    column: { fetch: 'เริ่ม', call: 'คืนเงิน', acknowledge: 'จบ' },
    step: { fetch: 'เริ่มงาน', call: 'คืนเงิน ฿10,000', acknowledge: 'จบงาน' },
    picture: {
      broker: 'งาน',
      database: 'บันทึกไว้',
      account: 'ลูกค้า',
      letter: () => 'งานคืนเงิน',
      place: { waiting: 'รอเริ่ม', taken: 'กำลังทำ', done: 'จบแล้ว', held: 'Hold ไว้รอตรวจสอบ' },
      deadLetter: 'ข้อความแจ้งลูกค้า',
      sent: (times) => `เริ่ม ${times} ครั้ง`,
    },
    ending: { once: 'คืนเงินครั้งเดียว', paid_twice: 'คืนเงินซ้ำ', never_paid: 'ไม่ได้คืนเงิน', stuck: 'ล้มเหลวทุกครั้ง' },
    steps: 'โค้ดของ agent',
    hand: (run) => (run > 0 ? 'กำลังทำงาน' : 'ไม่มีงานที่กำลังทำ'),
    answer: {
      swallowed: 'มีบันทึกของการเรียกนี้แล้ว จึงไม่เรียกซ้ำ',
      failed: 'ล้มเหลว เพราะ API ของ model ไม่รับบทสนทนาที่มี tool call แต่ไม่มีผลลัพธ์',
      crashed: 'agent crash ข้อมูลที่ยังไม่บันทึกจึงหายไป งานจะเริ่มใหม่จากขั้นแรก',
    },
    scope: 'idempotency key ใช้ได้เฉพาะช่วงที่ผู้ให้บริการยังเก็บไว้ ผู้ให้บริการในแล็บนี้เทียบเฉพาะ idempotency key แต่ Stripe เทียบ argument ด้วยและปฏิเสธเมื่อไม่ตรงกัน วิธี operation ID จึงส่ง argument ที่บันทึกไว้ การตรวจผลกับผู้ให้บริการเชื่อได้เมื่อไม่มีคำขอก่อนหน้าค้างอยู่ ดังที่เห็นในช่อง “Worker 2 ตัว” ส่วนการเปลี่ยนถ้อยคำเป็นการจำลอง แล็บนี้ไม่ได้เรียก model จริง',
    ownRefused: 'ขั้นแรกต้องเป็น “เริ่ม” และมีได้ไม่เกินเจ็ดขั้นตอน ใช้ซ้ำได้เฉพาะ “บันทึก”',
  },
};
