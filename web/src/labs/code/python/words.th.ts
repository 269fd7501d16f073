// The text about loading Python in Thai.
import type { LoaderWords } from './words.en.ts';

export const words: LoaderWords = {
  states: {
    downloading: 'กำลังดาวน์โหลด Python ซึ่งทำเพียงครั้งเดียว ระหว่างนี้แก้โค้ดได้เลย',
    starting: 'กำลังเริ่ม Python… อาจใช้เวลาหลายวินาที',
    failed: 'โหลด Python ไม่สำเร็จ โปรดตรวจการเชื่อมต่อแล้วกดลองอีกครั้ง',
    unavailable: 'แล็บชุดนี้ไม่มี Python ให้ใช้เว็บไซต์ DLQ Lab ฉบับเต็ม หรือบันทึกโค้ดแล้วรัน `dlq-lab check FILE.py`',
  },
  onDisk: 'หน้าที่เปิดจากดิสก์โดยตรงโหลด Python ไม่ได้ ให้เปิดหน้านี้ผ่านเว็บเซิร์ฟเวอร์',
  inPackage: 'แพ็กเกจ npm ไม่มี Python ให้เผยแพร่โฟลเดอร์ `python/` จาก build ของเว็บไซต์ แล้วใส่ URL ของโฟลเดอร์นั้นใน attribute `python`',
  adding: 'เพิ่ม Python ได้ด้วย attribute `python`',
  hosting: (folder) => `ถ้ายังไม่ได้ ให้เผยแพร่ \`${folder}\` และเปิด CORS (\`Access-Control-Allow-Origin: *\`)`,
  size: (loaded, total) => `${loaded} จาก ${total} MB (ขนาดหลังแตกไฟล์)`,
  retry: 'ลองอีกครั้ง',
};
