// The words of the crash points' levels in Thai.
import type { CrashLevelsText } from './words.en.ts';

export const words: CrashLevelsText = {
  goal: {
    ends: {
      doubled: 'ทำให้จ่ายเงินสองครั้ง',
      lost: 'ทำให้ข้อมูลสูญหาย',
    },
    never: (action) => `ไม่ใช้ “${action}”`,
    keeps: 'ไม่สูญหายและไม่ซ้ำ',
    avoids: (verdicts) => `ป้องกันกรณี: ${verdicts}`,
    steps: (steps) => steps.join('ก่อน'),
    completes: 'ทำจนจบเมื่อไม่ crash',
    because: 'เลือกเหตุผลให้ถูก',
  },
  world: (faults) => `ระบบจะตรวจทุกลำดับที่เป็นไปได้ในกรณี: ${faults}`,
  crashes: (count) => `crash ไม่เกิน ${count} ครั้ง`,
  repeats: (count, redrives) => `ส่งซ้ำ${redrives ? 'หรือ redrive' : ''} ${count} ครั้ง`,
  rewords: 'argument เปลี่ยนถ้อยคำ',
  nothing: 'ไม่มีเหตุขัดข้อง',
  byEventId: 'กันซ้ำด้วย operation ID ของ producer',
  why: 'เหตุผล',
  noReason: 'เลือกเหตุผลที่วิธีนี้ได้ผล…',
  allGood: 'ทุกกรณีที่ตรวจเกิดผลครั้งเดียวพอดี',
  unfinished: 'ไม่มีกรณีใดทำงานจนจบ ให้เพิ่มขั้นที่จบงาน เช่น Ack',
  allAvoided: 'ทุกกรณีที่ตรวจไม่มี side effect ซ้ำ บางกรณีถูก Hold รอคนตรวจสอบ',
  found: (runs) => `แผนภาพแสดงตัวอย่างที่ผิดพลาด ผลที่พบ: ${runs}`,
  run: (verdict, length) => `${verdict}ใน ${length} ขั้นตอน`,
  play: (verdict) => `ดูกรณี${verdict}`,
  notReplayed: 'เล่นขั้นตอนเหล่านี้ซ้ำไม่ได้ ให้กด “เริ่มใหม่”',
  notAllowed: 'แบบฝึกหัดนี้ไม่อนุญาตให้ทำเช่นนั้น ให้กด “เริ่มใหม่”',
};
