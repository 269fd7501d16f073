// The words of the delivery lab's decisions, in Thai.
import type { DecisionText } from './words.en.ts';

export const words: DecisionText = {
  headline: (expected) => `ยอดในบัญชี (ควรเป็น ${expected})`,
  crash: {
    unfixed: 'จ่าย แล้วจึง ack',
    failure: ({ balance }) => `Consumer จ่ายเงินเข้าบัญชีในฐานข้อมูลของตัวเอง แต่ crash ก่อนตอบรับ (ack) ข้อความจึงถูกส่งซ้ำ และยอดกลายเป็น ${balance}`,
    question: 'แก้อย่างไรให้จ่ายครั้งเดียว ไม่ว่า crash ตอนไหน?',
    result: ({ balance }) => balance,
    options: {
      together: {
        label: 'Commit ยอดเงินพร้อมกับ ID',
        verdict: 'นี่คือ idempotent consumer:',
        why: () => 'ตอนคืนเงิน ธนาคารอยู่นอก transaction แต่บัญชีนี้อยู่ข้างใน ยอดเงินกับ ID จึง commit หรือ rollback ไปด้วยกัน',
      },
      ackFirst: {
        label: 'Ack ก่อน แล้วจึงจ่าย',
        verdict: 'เงินหาย:',
        why: ({ balance }) => `นี่คือ at-most-once ซึ่งไม่จ่ายซ้ำ แต่ถ้า crash หลัง ack ยอดจะค้างที่ ${balance} ตลอดไป`,
      },
      remember: {
        label: 'จ่าย แล้วบันทึก ID ของข้อความไว้',
        verdict: 'ยังมีช่องโหว่:',
        why: ({ balance }) => `กันข้อความซ้ำได้เป็นส่วนใหญ่ แต่ถ้า crash ระหว่างการเขียนสองครั้งนี้ ยอดยังเป็น ${balance}`,
      },
    },
  },
  cause: {
    failure: 'Crash ก่อน ack ข้อความจึงกลับมาและจ่ายซ้ำ',
    together: 'Rollback ทั้งคู่ รอบใหม่จึงจ่ายครั้งเดียว',
    ackFirst: 'Ack ไปแล้ว ข้อความจึงไม่กลับมาและไม่ได้จ่าย',
    remember: 'Crash ก่อนบันทึก ID รอบใหม่จึงจ่ายซ้ำ',
  },
};
