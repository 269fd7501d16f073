// The sandbox's error messages in Thai.
import messages from '../../../../../crates/tools/report/messages/check.th.json' with { type: 'json' };
import type { SandboxText } from './texts.ts';

export const words: SandboxText = {
  atLine: (line, text) => `บรรทัด ${line}: ${text}`,
  failures: {
    syntax: (message) => `มี syntax error (${message}) แก้แล้วตรวจอีกครั้ง`,
    text_around_code: () => messages.text_around_code,
    other_language: (name) =>
      `โค้ดนี้น่าจะเป็นภาษา ${name} แต่ตัวตรวจรันได้เฉพาะ Python, JavaScript และ TypeScript${name === 'SQL' ? ' ให้ส่งคำสั่ง SQL จาก handler เหมือนโค้ดตั้งต้นของข้อ “เครดิตรายการเดียว ด้วย SQL”' : ''}`,
    import: (name) =>
      `ใช้ ${name} ในหน้านี้ไม่ได้ ที่ import ได้คือ node:assert และ createHash, randomUUID, randomBytes จาก node:crypto ส่วนโค้ดอื่นให้เขียนไว้ใน editor หรือใช้ dlq-lab check`,
    exception: (message) => `โค้ดเกิด exception (${message}) แก้แล้วตรวจอีกครั้ง`,
    loop: () => 'มี loop หรือ recursion ที่ไม่จบภายในขีดจำกัด ลองตรวจเงื่อนไขที่ใช้หยุด',
    memory: () => 'โค้ดใช้หน่วยความจำมากเกินไป ให้ลดขนาดของ array และ string',
    timeout: () => 'โค้ดไม่ตอบสนอง ลองหาจุดที่ทำงานไม่จบหรือใช้หน่วยความจำมากเกินไป',
    stray_output: () => 'โค้ดส่ง output ที่ตัวตรวจไม่ได้ขอ ให้ลบการเรียก postMessage ออก',
    too_large: () => 'โค้ดหรือค่าที่โค้ดคืนมามีขนาดใหญ่เกินกว่าจะตรวจได้ ให้ลดขนาดลง',
    python_missing: () => 'ยังไม่ได้โหลด Python runtime ให้โหลดก่อนแล้วตรวจอีกครั้ง',
    python_start: (message) => `Python เริ่มทำงานในเบราว์เซอร์นี้ไม่ได้${message && ` (${message})`} ลองปิดแท็บอื่นแล้วตรวจอีกครั้ง หรือใช้ dlq-lab check`,
    blocked: (hash) =>
      `sandbox เริ่มทำงานไม่ได้ น่าจะเป็นเพราะ Content Security Policy ของหน้านี้ ขอให้ผู้ดูแลเว็บเพิ่ม ${hash} ใน script-src และเพิ่ม blob: ใน worker-src`,
  },
};
