// The words of the delivery lab's decisions, in Thai.
import type { DecisionText } from './words.en.ts';

export const words: DecisionText = {
  headline: (expected) => `ยอดในบัญชี (ควรเป็น ${expected})`,
  balance: 'ยอดเงิน',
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
  workers: {
    unfixed: 'ตรวจ ID จ่าย แล้วจึงบันทึก ID',
    failure: ({ balance }) => `Worker A ช้าจนหมด visibility timeout ทำให้ B ได้ข้อความเดียวกัน ทั้งคู่ตรวจแล้วก็จ่าย ยอดจึงเป็น ${balance}`,
    question: 'กัน race นี้อย่างไร โดยไม่ให้รายการอื่นหาย?',
    result: ({ balance }) => balance,
    options: {
      recheck: {
        label: 'ตรวจ ID อีกครั้งก่อนจ่าย',
        verdict: 'ไม่ช่วย:',
        why: ({ balance }) => `ช่องว่างแคบลง แต่ทั้งคู่ยังตรวจผ่านก่อนมีใครเขียนได้ ยอดจึงเป็น ${balance} นี่คือ check-then-act race`,
      },
      total: {
        label: 'เขียนยอดรวมใหม่แทนการบวก',
        verdict: 'รายการใหม่หาย:',
        why: ({ balance, expected }) => `เขียนยอดเดิมซ้ำแล้วเงินไม่เพิ่ม แต่ A ที่มาช้าเขียน ${balance} ทับยอดใหม่ ${expected}`,
      },
      insert: {
        label: 'Insert ID แบบ unique ก่อนจ่าย',
        verdict: 'ถูก แต่แก้ได้บางส่วน:',
        isPartial: true,
        why: () => 'unique constraint กัน race ได้ แต่ถ้า crash หลัง insert เงินยังหาย เว้นแต่ทั้งสองขั้นอยู่ใน transaction เดียวกัน',
      },
    },
  },
  did: {
    receive: 'รับข้อความ',
    duplicate: 'รับข้อความเดียวกัน',
    check: 'ตรวจ ID: ไม่พบ',
    insert: 'Insert ID สำเร็จ',
    skip: 'ID ซ้ำ จึงข้าม',
    pay: 'จ่าย',
    payAgain: 'จ่ายซ้ำ',
    write: 'เขียนยอดรวม',
    writeNewer: 'เขียนรายการใหม่',
    overwrite: 'มาช้า เขียนยอดเก่าทับรายการใหม่',
  },
  completeFix: 'วิธีแก้ที่ครบต้องมี transaction ด้วย:',
  raceTakeaway:
    'ข้อความซ้ำเกิดได้แม้ไม่มี crash แค่ worker ช้าก็พอ คำสั่ง SELECT ไม่ถือ lock ดังนั้น worker 2 ตัวจึงตรวจผ่านพร้อมกันได้ ให้ฐานข้อมูลตัดสินด้วย unique constraint เมื่ออยู่ใน transaction คำสั่ง INSERT ตัวที่สองจะรอให้ตัวแรก commit แล้วไม่เพิ่มแถว ส่วนการยืด visibility timeout แค่ทำให้ race เกิดน้อยลง',
  stepWorkers: 'สลับรัน worker เอง',
};
