// The Thai text of the Teach page's own parts.
import type { TeachWords } from './cards.ts';

export const words: TeachWords = {
  onThisPage: 'ในหน้านี้',
  cards: { exercise: 'แบบฝึกหัดที่เขียนเอง', embed: 'ฝังแล็บ', scorm: 'SCORM', poll: 'โพลและการซ้อม', codes: 'สมุดคะแนน', code: 'ตรวจโค้ด' },
  send: {
    title: 'ส่งคอร์สให้ผู้เรียน',
    label: 'ลิงก์สำหรับผู้เรียน',
    local: 'ลิงก์นี้เปิดได้เฉพาะในเครื่องของคุณ ให้เผยแพร่เว็บไซต์ก่อน โดยรัน “cargo xtask build” แล้วคัดลอก dist/site/ ไปยังเว็บโฮสต์',
  },
  link: { copy: 'คัดลอกลิงก์', copied: 'คัดลอกแล้ว', notCopied: 'เบราว์เซอร์ไม่อนุญาตให้คัดลอก ให้เลือกลิงก์แล้วคัดลอกเอง' },
  unbuilt: (file) => `เซิร์ฟเวอร์สำหรับพัฒนาไม่มีไฟล์นี้ให้ดาวน์โหลด ให้รัน “cargo xtask build” ซึ่งจะสร้างไฟล์ ${file}`,
  course: 'ทั้งคอร์ส',
  rubric: 'เกณฑ์ประเมินของคอร์ส',
  title: 'สถานการณ์ของคุณเอง',
  scenario: 'เริ่มแล็บหลักด้วยข้อความจากระบบของคุณ พร้อมกำหนดโควตา, TTL และชื่อ side effect เอง แล้วกดแชร์เพื่อทำเป็นลิงก์ แล็บที่ฝังในเว็บ หรือโพลในชั้นเรียน',
  createScenario: 'สร้างสถานการณ์',
};
