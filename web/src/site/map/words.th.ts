// The text of the course's map, in Thai.
import type { MapText } from './words.en.ts';

export const words: MapText = {
  title: 'ลองทำให้คิวพัง แล้วแก้ให้ถูก',
  lead: 'บทเรียน 4 บท กับ 1 โปรเจกต์',
  left: (hours, minutes) => `เหลือราว${hours > 0 ? ` ${hours} ชม.` : ''}${minutes > 0 ? ` ${minutes} นาที` : ''}`,
  finished: 'คุณเรียนจบคอร์สแล้ว',
  marks: (marks, total) => `คุณได้ ${marks} จาก ${total} คะแนน`,
  start: 'เริ่มบทที่ 1',
  done: 'จบแล้ว',
  count: (done, total) => `ทำแล้ว ${done} จาก ${total}`,
  summary: 'สรุปบท',
  deeper: 'เจาะลึก',
  topics: 'หัวข้อเพิ่มเติม',
  practice: 'ฝึกเพิ่มเติม',
  kinds: {
    lab: 'ทดลอง',
    code: 'เขียนโค้ด',
    incident: 'ซ้อมรับมือ มีคะแนน',
    exercise: 'แบบฝึกหัด มีคะแนน',
    lesson: 'โจทย์ 2 ข้อ มีคะแนน',
    learn: 'คำถาม',
  },
  leads: {
    dlq: 'ส่งใหม่ได้เลยไหม?',
    idempotency: 'retry อย่างไรไม่ให้เกิดความเสียหาย?',
    streams: 'ข้อความเยอะแล้วอะไรจะพัง?',
    schedulers: 'มีหลายเครื่องแล้วอะไรจะพัง?',
    project: 'รับมือเหตุระบบล่มเองได้ไหม?',
    bonus: 'ถ้า key หมดอายุ หรือ AI agent ลองซ้ำ จะเกิดอะไรขึ้น?',
  },
};
