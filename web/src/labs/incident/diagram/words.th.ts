// The text of the incident's diagram in Thai.
import type { DiagramText } from './words.en.ts';

export const words: DiagramText = {
  gates: '8 gate',
  finalGates: '5 final gate',
  onHold: 'Hold ไว้',
  held: 'ติด gate',
  archived: (count) => `Archive: ${count}`,
  archive: 'archive',
  harmed: 'ทำซ้ำ สูญหาย หรือทำทั้งที่ไม่ต้องการแล้ว:',
  countIn: (count, place) => `${count} ข้อความใน ${place}`,
  newFailures: (rate) => (rate > 0 ? `ล้มเหลวเพิ่มนาทีละ ${rate} ข้อความ` : 'ไม่มีข้อความล้มเหลวเพิ่ม'),
  description: (counts) => `แผนภาพวงจรชีวิตของข้อความ จำนวนในแต่ละสถานะ: ${counts}`,
  decisions: (undecided, selected) => `ยังไม่ได้ตัดสินใจ ${undecided} ข้อความ เลือกอยู่ ${selected} ข้อความ`,
};
