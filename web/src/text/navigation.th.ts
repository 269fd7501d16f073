// The navigation text, in Thai.
import type { words as en } from './navigation.en.ts';

export const words: typeof en = {
  course: 'ลำดับบทเรียน',
  prev: 'ก่อนหน้า',
  next: 'ถัดไป',
  end: 'Checklist ก่อนขึ้น production',
  intro: (chapter) => `เกริ่นนำบทที่ ${chapter}`,
  recap: (chapter) => `สรุปบทที่ ${chapter}`,
  position: (chapter, page, pages) => `บทที่ ${chapter} หน้า ${page} จาก ${pages}`,
  chapters: {
    dlq: { title: 'Dead-letter queue', summary: 'การกักข้อความ การตรวจ gate ก่อน redrive และ agent ที่คืนเงินซ้ำ' },
    idempotency: { title: 'Idempotent consumer', summary: 'crash ระหว่างสองขั้นตอนทำให้รายการจ่ายเงินตกหล่นหรือซ้ำได้อย่างไร' },
    streams: { title: 'Queue, stream และ scheduler', summary: 'poison message, consumer lag, lease, clock skew และ workflow' },
  },
  steps: { tour: 'ทำไมต้องมีแต่ละ gate', lesson: 'บทอ่าน: hold หรือ redrive' },
  exercises: (count) => `แบบฝึกหัด ${count} ข้อ`,
  practice: 'ดูความคืบหน้าและทำต่อจากที่ค้างไว้',
  code: 'เขียน state machine และแก้ handler หกข้อ',
  cases: 'อ่านไฟล์ export แล้วตัดสินว่าจะ hold หรือ redrive',
  teach: { name: 'นำไปใช้ในชั้นเรียน', summary: 'สื่อสำหรับผู้สอน และการตรวจรหัสยืนยันของผู้เรียน' },
  tools: {
    bench: 'วางข้อความจาก DLQ แล้วดูว่ารายการใด redrive ได้',
    settings: 'หา config ที่ทำให้ข้อความหายหรือซ้ำ',
    crontab: 'หางานที่รันชนกันแล้วกระจายเวลาเริ่ม',
  },
};
