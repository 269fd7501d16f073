// The words around the brief of the lesson's page in Thai.
import type { BriefText } from './brief.ts';

export const words: BriefText = {
  copy: 'คัดลอกโจทย์',
  copied: 'คัดลอกโจทย์แล้ว',
  notCopied: 'คัดลอกอัตโนมัติไม่ได้ โปรดคัดลอกข้อความที่เลือกไว้ให้',
};
