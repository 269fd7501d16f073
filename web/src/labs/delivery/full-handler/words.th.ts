// The offer of the complete handler, in Thai.
import type { FullHandlerText } from './words.en.ts';

export const words: FullHandlerText = {
  offer: 'โค้ดฉบับเต็ม: TypeScript, Python, Go, Rust',
  failed: 'โหลดโค้ดไม่ได้ ให้ตรวจการเชื่อมต่อแล้วโหลดหน้านี้ใหม่',
};
