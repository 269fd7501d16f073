// The words of the levels of the three walls in Thai.
import type { WallsLevelsText } from './words.en.ts';

export const words: WallsLevelsText = {
  gates: { receive: 'gate ตอนรับข้อความ', redrive: 'gate ตอน redrive', consume: 'final gate' },
  passes: (wall: string) => `ข้อความผ่าน ${wall}`,
  held: (wall: string) => `ถูก ${wall} ปฏิเสธ`,
  breaks: 'ข้อความที่ไม่ปลอดภัยถูกประมวลผลได้',
  off: (most: number) => (most === 1 ? 'ข้าม gate เพียงตัวเดียว' : `ข้าม gate ไม่เกิน ${most} ตัว`),
  exact: 'เลือกครบทุกช่องที่เป็นไปได้ และไม่มีช่องเกิน',
  cause: 'สาเหตุคือ rollback',
  due: { switch: 'เลือกปิด gate ก่อน', paint: 'เลือกช่องในตารางก่อน' },
  notReplayed: 'เล่นซ้ำขั้นตอนเหล่านี้ไม่ได้ ให้กด “เริ่มใหม่”',
  notAllowed: 'แบบฝึกหัดนี้ไม่ให้ใช้คำสั่งนั้น ให้กด “เริ่มใหม่”',
};
