// The words of the crash decision, in Thai.
import type { CrashText } from './words.en.ts';

export const words: CrashText = {
  title: 'Crash และการส่งซ้ำ',
  takeaway: {
    summary:
      'ถ้า [#ack:ack] ก่อนทำงาน ([#atMostOnce:at-most-once]) ข้อความอาจหายเมื่อ crash ถ้า ack ทีหลัง ([#atLeastOnce:at-least-once]) ข้อความอาจถูกประมวลผลซ้ำ จึงควรใช้ at-least-once คู่กับ [#idempotent:idempotent consumer] คือบันทึก [#operationId:operation ID] ใน [#transaction:transaction] เดียวกับการแก้ข้อมูล',
    more: 'ตั้ง unique key ให้ ID และ rollback เมื่อมี ID นั้นอยู่แล้ว ส่วนการเรียก API ภายนอกต้องส่ง idempotency key ไปด้วย',
    systems: {
      SQS: 'ack ด้วย DeleteMessage ถ้าไม่เรียก ข้อความจะถูกส่งซ้ำเมื่อหมด visibility timeout',
      Kafka: 'commit offset หลังประมวลผลคือ at-least-once ถ้า commit ก่อนคือ at-most-once',
      RabbitMQ: 'เรียก basic.ack หลังประมวลผลคือ at-least-once ส่วน auto-ack คือ at-most-once',
      PostgreSQL: 'INSERT operation ID ที่เป็น unique ด้วย ON CONFLICT DO NOTHING ใน transaction เดียวกับการจ่าย ถ้าไม่มีแถวเพิ่ม ให้ ROLLBACK แล้ว ack',
    },
  },
  decision: {
    unfixed: 'จ่ายก่อน แล้วค่อย ack',
    cause: {
      setup:
        '[worker#consumer:Consumer] จ่ายเงินเข้าบัญชีใน [database:ฐานข้อมูล] ของตัวเอง แล้วตอบรับ ([#ack:ack]) [message:ข้อความ]\nถ้าไม่มี ack ตัว [queue#broker:broker] จะส่งข้อความนั้นซ้ำ',
      ask: 'ลองทำให้ [#consumer:consumer] จ่ายซ้ำ: จะให้ crash ตรงไหน?',
      harmless: ({ balance }) => `ไม่เสียหาย: ตอน crash ตัว [#consumer:consumer] ยังไม่ได้จ่าย\nพอข้อความกลับมาก็จ่าย ${balance} ครั้งเดียว`,
    },
    failure: ({ balance }) =>
      `[#consumer:Consumer] จ่ายเงินเข้าบัญชีในฐานข้อมูลของตัวเอง แต่ crash ก่อนตอบรับ ([#ack:ack])\n[#broker:Broker] ส่งข้อความซ้ำ ยอดเลยกลายเป็น ${balance}`,
    question: 'แก้อย่างไรให้จ่ายครั้งเดียว ไม่ว่า crash ตอนไหน?',
    result: ({ balance }) => balance,
    options: {
      together: {
        label: 'Commit ยอดเงินพร้อมกับ ID',
        verdict: 'แบบนี้เรียกว่า [#idempotent:idempotent consumer]:',
        why: () =>
          'ถ้า crash ก่อน [#commit:commit] จะยกเลิกทั้งคู่ ถ้า crash หลัง commit รอบใหม่จะเจอ r1 จึงไม่จ่ายซ้ำ\nแต่ธนาคารภายนอกอยู่นอก [#transaction:transaction]',
      },
      ackFirst: {
        label: 'Ack ก่อน แล้วจึงจ่าย',
        verdict: 'เงินหาย:',
        why: ({ balance }) => `แบบ [#atMostOnce:at-most-once] ไม่จ่ายซ้ำ แต่ถ้า crash หลัง [#ack:ack] ยอดจะค้างที่ ${balance} ตลอดไป`,
      },
      remember: {
        label: 'จ่าย แล้วค่อยบันทึก operation ID',
        verdict: 'ยังมีช่องโหว่:',
        why: ({ balance }) => `กันข้อความซ้ำได้เป็นส่วนใหญ่ แต่ถ้า crash ระหว่างการเขียนสองครั้งนี้ ยอดยังเป็น ${balance}`,
      },
    },
  },
  after: (step) => `หลัง “${step}”`,
  before: (step) => `ก่อน “${step}”`,
  points: {
    early: 'ยังไม่ได้จ่ายและยังไม่ได้ [#ack:ack] เมื่อข้อความกลับมาจึงจ่ายครั้งเดียว',
    unacked: 'จ่ายแล้วแต่ยังไม่ได้ [#ack:ack] ข้อความจึงกลับมาและจ่ายซ้ำ',
    unpaid: '[#ack:Ack] ไปก่อนจ่าย ข้อความจึงไม่กลับมาและไม่ได้จ่าย',
    unsaved: 'จ่ายแล้วแต่ยังไม่ได้บันทึก ID เมื่อข้อความกลับมาจึงจ่ายซ้ำ',
    rolledBack: 'Crash ทำให้ [#rollback:rollback] ทั้ง [#transaction:transaction] เมื่อข้อความกลับมาจึงจ่ายครั้งเดียว',
    saved: 'เมื่อข้อความกลับมาก็พบ ID ที่บันทึกไว้ จึงไม่จ่ายซ้ำ',
  },
};
