// The text in and around an embed snippet, in Thai.
import type { EmbedText } from './words.en.ts';

export const words: EmbedText = {
  fallback: (title) => `เปิด “${title}” ใน DLQ Lab`,
  formats: {
    element:
      'Web component ปรับขนาดตามหน้าเว็บ และจำแบบฝึกหัดกับการซ้อมที่ผ่านแล้วได้ editor ของ LMS เช่น Moodle อาจลบแท็กนี้ออก ในกรณีนั้นให้ใช้ iframe หรือ SCORM ส่วนเว็บเอกสาร เช่น Docusaurus ให้เลือก “สำหรับเว็บเอกสาร” ในหน้าเลือกแล็บ',
    documentation:
      'เว็บเอกสารอย่าง Docusaurus, Starlight และ MkDocs Material เปลี่ยนหน้าได้โดยไม่รัน script ของหน้านั้น ตัว loader จะเปิดแล็บให้ทุกตัว และไม่ดาวน์โหลดอะไรเพิ่มในหน้าที่ไม่มีแล็บ',
    frame: 'ใช้ iframe กับ LMS ที่ลบ script ออก แต่ iframe นี้อยู่ใน sandbox จึงเก็บความคืบหน้าไม่ได้ แบบฝึกหัดจะแสดงคำเตือน',
  },
  handInFirst: 'และผู้เรียนต้องส่งงานก่อนโหลดหน้าใหม่หรือออกจากหน้า',
  python: 'หากจะใช้ Python ต้องเผยแพร่โฟลเดอร์ python/ ไว้ข้างไฟล์ของแล็บ และเปิด CORS (Access-Control-Allow-Origin: *)',
  unbuilt: {
    lead: 'เซิร์ฟเวอร์สำหรับพัฒนาไม่มีไฟล์ที่ HTML นี้ต้องใช้',
    embed: 'ให้รัน “cargo xtask build --embed” แล้วคัดลอก dlq-lab.js และ embed.html จาก dist-embed/ ไปไว้ข้างหน้าเว็บของคุณ',
    full: 'แล็บนี้ต้องใช้ build ฉบับเต็ม ให้รัน “cargo xtask build” แล้วคัดลอก dlq-lab.js, embed.html และ labs/ จาก dist/site/ ไปไว้ข้างหน้าเว็บของคุณ',
  },
  loaderFile: 'ให้คัดลอก dlq-lab-loader.js จากโฟลเดอร์เดียวกันไปด้วย',
  local: 'HTML นี้ชี้มาที่เครื่องของคุณ ผู้เรียนจึงเปิดไม่ได้ ให้เผยแพร่ไฟล์ของแล็บก่อน แล้วใช้ URL สาธารณะของไฟล์เหล่านั้น',
};
