// The questions that a learner answers in their own words, and their model answers, in Thai.
import type { OwnWordsText } from './words.en.ts';

export const words: OwnWordsText = {
  title: 'เขียนด้วยคำของคุณเอง',
  notGraded: 'ไม่นับคะแนน',
  compare: 'เทียบกับคำตอบตัวอย่าง',
  copy: 'คัดลอกคำตอบของฉัน',
  copied: 'คัดลอกแล้ว',
  notCopied: 'เบราว์เซอร์ไม่อนุญาตให้คัดลอก ให้เลือกข้อความแล้วคัดลอกเอง',
  unsaved: 'เบราว์เซอร์นี้เก็บคำตอบไม่ได้ ให้คัดลอกไว้ก่อนออกจากหน้า',
  exercises: {
    'last-tick': {
      question: 'ทำไมการ redrive ต้องไม่เริ่มนับอายุของข้อความใหม่?',
      answer: 'อายุบอกว่าคำขอของลูกค้าเก่าแค่ไหน การส่งซ้ำไม่ได้ทำให้คำขอใหม่ขึ้น ถ้าเริ่มนับใหม่ทุกครั้งที่ redrive คำขอที่หมดอายุแล้วก็ยังถูกประมวลผลได้',
    },
    'hold-note': {
      question: 'เขียนบันทึกถึงเวรถัดไปว่าทำไมจึง Hold และต้องตรวจอะไร ที่ไหน',
      answer:
        'Hold ข้อความ video-review-17 ด้วยเหตุผล unknown_effect เพราะคำสั่งตัดเงินครั้งล่าสุด timeout ลูกค้าจึงอาจถูกตัดเงินแล้ว ให้ค้น operation ID นี้กับผู้ให้บริการชำระเงิน ถ้าตัดแล้ว ให้ทำออเดอร์ให้จบเอง ถ้ายังไม่ตัด ให้ลูกค้าส่งคำขอใหม่ เพราะข้อความหมดอายุแล้ว (อายุ 14 จาก TTL 12) ห้าม redrive ข้อความนี้',
    },
  },
};
