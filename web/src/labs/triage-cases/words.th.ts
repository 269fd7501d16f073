// The triage cases' interface text, in Thai.
import type { CasesText } from './words.en.ts';

export const words: CasesText = {
  heading: 'ฝึกคัดแยก: Hold หรือ redrive',
  setup: (core) => `คุณเป็น on-call อ่านหลักฐานแล้วตัดสินใจ ทำ ${core} กรณีแรกก่อน ที่เหลือไว้ฝึกเพิ่ม`,
  reviewed: 'ทบทวนแล้ว',
  groups: { core: 'กรณีหลัก', more: 'ฝึกเพิ่มเติม' },
  coreFinished: 'ทำกรณีหลักครบแล้ว ที่เหลือเลือกทำได้',
  onPlatform: {
    setup: (total) => `คุณเป็น on-call อ่านหลักฐานแล้วตัดสินใจ คะแนนคิดจากทั้ง ${total} กรณี`,
    coreFinished: (total) => `คะแนนคิดจากทั้ง ${total} กรณี จึงควรทำกรณีที่เหลือต่อ`,
  },
  evidence: 'หลักฐาน',
  assumptions: 'หากโจทย์ไม่ได้ระบุเป็นอย่างอื่น ให้ถือว่าเป็นการ redrive ครั้งแรก ได้รับอนุมัติแล้ว และแก้ต้นเหตุแล้ว',
  export: (system) => `ไฟล์ export จาก ${system}`,
  ledger: 'Ledger (operation ID, จำนวนครั้งที่ redrive, ครั้งล่าสุด)',
  policy: {
    now: 'เวลาปัจจุบัน',
    ttl: 'อายุสูงสุด (TTL)',
    budget: 'โควตา redrive',
    supports: 'consumer รองรับ',
    operation: 'ฟิลด์ operation ID',
  },
  statuses: { hidden: 'ผลของแต่ละ gate จะแสดงหลังคุณตอบ', passes: 'ผ่าน', fails: 'ไม่ผ่าน', unknown: 'ยังไม่ทราบ' },
  prompt: 'คุณจะ Hold หรือ redrive ข้อความนี้',
  stakes: {
    open: 'จะได้รหัสยืนยันเมื่อตอบถูกในครั้งแรกเท่านั้น',
    solved: 'คุณได้รหัสยืนยันของกรณีนี้แล้ว',
    missed: 'รอบนี้เป็นการฝึก เพราะคุณตอบครั้งแรกไปแล้ว',
  },
  whichGate: 'ข้อความนี้ไม่ผ่าน gate ใด',
  wrongGate: (gate) => `ยังไม่ถูก: ข้อความนี้ผ่าน gate “${gate}” แต่`,
  earned: 'คุณได้รับรหัสยืนยันแล้ว',
  notEarned: 'รอบนี้ไม่ได้รหัส เพราะไม่ใช่คำตอบแรก',
  codeNote: 'ผู้สอนตรวจรหัสนี้ได้ที่หน้าสำหรับผู้สอน รหัสเก็บเฉพาะคำตอบ ไม่ได้ระบุตัวคุณ',
  correct: 'ตอบถูก:',
  incorrect: 'ยังไม่ถูก:',
  hold: (gate, explanation) => `ต้อง Hold เพราะไม่ผ่าน gate “${gate}” ${explanation}`,
  redrive: 'ข้อความนี้ผ่านครบ 8 gate จึง redrive ได้',
  finished: (correct, total) => `ทำครบแล้ว ตอบถูก ${correct} จาก ${total} ข้อ`,
  triage: 'คัดแยก dead letter ของคุณเอง',
};
