// The words of the flows' levels in Thai.
import type { FlowLevelsText } from './words.en.ts';

export const words: FlowLevelsText = {
  atMost: (figure, value) => `${figure}: ${value === '0' ? 'ไม่มี' : `ไม่เกิน ${value}`}`,
  atLeast: (figure, value) => `${figure}: อย่างน้อย ${value}`,
  measured: (value) => `(ทั้งรอบได้ ${value})`,
  never: '(ยังไม่ถึง)',
  judging: 'กำลังตรวจ…',
  seeds: (count) => `เป้าหมายแสดงผลที่แย่ที่สุดจากการจำลอง ${count} ครั้งที่ใช้ seed ต่างกัน โดยนับจนจบรอบ ส่วนแผนภาพแสดงรอบเดียว ณ เวลาที่เลือก`,
  from: (time) => `คำสั่งจะทำงานที่เวลา ${time} และแทนที่คำสั่งก่อนหน้า`,
  jobs: 'ประเภทงาน',
  others: 'มี service อื่นอ่าน',
  past: 'ต้อง replay',
  notReplayed: 'จำลองค่าชุดนี้ไม่ได้ ให้กด “เริ่มใหม่”',
  notAllowed: 'มีค่าหรือคำสั่งที่เกินขอบเขตของข้อนี้',
};
