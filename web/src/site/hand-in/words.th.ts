// The text of the hand-in screen, in Thai.
import type { MarksText } from './words.en.ts';

export const words: MarksText = {
  title: 'ส่งงาน',
  total: (marks, total) => `ผู้สอนจะเห็น ${marks} จาก ${total} คะแนน`,
  course: 'เนื้อหาหลัก',
  inStop: (stop) => `ในตอน “${stop}”`,
  replayed: 'ผ่านหลังเห็นเฉลย',
  playNew: 'ทำชุดใหม่',
  start: 'เริ่มทำ',
  others: (count) => `แบบฝึกหัดอื่นที่ส่งไปด้วย (${count})`,
  othersNote: 'แบบฝึกหัดจะนับคะแนนเฉพาะข้อที่ผู้สอนมอบหมาย ส่วนโจทย์เขียนโค้ดผู้สอนจะเห็น แต่ไม่มีคะแนน',
  teachersOwn: (count) => `คุณผ่านแบบฝึกหัดที่ผู้สอนเขียนเองแล้ว ${count} ข้อ`,
  copy: 'คัดลอกเพื่อส่งงาน',
  paste: 'จากนั้นวางในฟอร์มหรือแชตของผู้สอน',
  stored: 'งานของคุณเก็บอยู่ในเบราว์เซอร์นี้เท่านั้น และอาจถูกล้างได้ ส่วนลิงก์ความคืบหน้าจะเก็บทั้งคะแนนและเครื่องหมายถูกไว้',
  nextStudent: 'ใช้เครื่องร่วมกัน? ผู้เรียนคนถัดไป',
};
