// The labels of the mechanism pictures, in Thai.
import type { MechanismText } from './words.en.ts';

export const words: MechanismText = {
  offsets: {
    atOffset: (offset) => `billing: offset ${offset}`,
    repeated: (offset, count) => `ถอยมาที่ ${offset}: ประมวลผลซ้ำ ${count} ข้อความ`,
    skipped: (offset, count) => `ถอยมาที่ ${offset}: ข้าม ID ที่เคยทำ ${count} ข้อความ`,
    skip: 'ข้าม',
    logScale: (count) => `1 ช่อง = ${count} ข้อความ นับรวมทุก partition`,
  },
  keys: {
    account: 'บัญชี A ส่งข้อความ #1, #2, #3… ตามลำดับ',
    moved: (partition) => `key ของบัญชี A ย้ายไป P${partition} (ไม่แสดง partition ใหม่อื่น)`,
    added: 'ใหม่',
    idle: 'ว่าง',
    busy: 'ทำงานอยู่',
    waiting: (count) => `รอ ${count}`,
    processed: 'ลำดับที่เสร็จ:',
    inOrder: 'ข้อความของ A ยังเรียงตามลำดับ',
    overtook: (later, earlier) => `ข้อความ #${later} แซง #${earlier} เหมือนถอนเงินก่อนที่ยอดฝากจะเข้า`,
  },
};
