// The Thai text of the top of the Teach page.
import type { TeachWords } from './cards.ts';

export const words: TeachWords = {
  onThisPage: 'ในหน้านี้',
  cards: { exercise: 'แบบฝึกหัดที่เขียนเอง', embed: 'ฝังแล็บ', scorm: 'SCORM', poll: 'โพลและการซ้อม', codes: 'สมุดคะแนน', code: 'ตรวจโค้ด' },
  course: 'ทั้งคอร์ส',
  rubric: 'เกณฑ์ประเมินของคอร์ส',
  title: 'สถานการณ์ของคุณเอง',
  scenario: 'เริ่มแล็บหลักด้วยข้อความจากระบบของคุณ พร้อมกำหนดโควตา, TTL และชื่อ side effect เอง แล้วกดแชร์เพื่อทำเป็นลิงก์ แล็บที่ฝังในเว็บ หรือโพลในชั้นเรียน',
  createScenario: 'สร้างสถานการณ์',
};
