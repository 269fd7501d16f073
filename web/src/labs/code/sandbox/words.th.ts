// The sandbox's error messages in Thai.
import type { SandboxText } from './texts.ts';

export const words: SandboxText = {
  atLine: (line, text) => `บรรทัด ${line}: ${text}`,
  failures: {
    syntax: (message) => `มี syntax error (${message}) แก้แล้วตรวจอีกครั้ง`,
    import: () => 'ที่นี่ใช้ import ไม่ได้ ให้เขียนโค้ดทั้งหมดไว้ใน editor',
    exception: (message) => `โค้ดเกิด exception (${message}) แก้แล้วตรวจอีกครั้ง`,
    loop: () => 'มี loop หรือ recursion ที่ไม่จบภายในขีดจำกัด ลองตรวจเงื่อนไขที่ใช้หยุด',
    memory: () => 'โค้ดใช้หน่วยความจำมากเกินไป ให้ลดขนาดของ array และ string',
    timeout: () => 'โค้ดไม่ตอบสนอง ลองหาจุดที่ทำงานไม่จบหรือใช้หน่วยความจำมากเกินไป',
    stray_output: () => 'โค้ดส่ง output ที่ตัวตรวจไม่ได้ขอ ให้ลบการเรียก postMessage ออก',
    too_large: () => 'โค้ดหรือค่าที่โค้ดคืนมามีขนาดใหญ่เกินกว่าจะตรวจได้ ให้ลดขนาดลง',
    blocked: (hash) =>
      `sandbox เริ่มทำงานไม่ได้ น่าจะเป็นเพราะ Content Security Policy ของหน้านี้ ขอให้ผู้ดูแลเว็บเพิ่ม ${hash} ใน script-src และเพิ่ม blob: ใน worker-src`,
  },
};
