// The text that differs when the message is the tool call of an agent, in Thai. Gates and states keep their names.
import { th } from '../../../ui/text/th.ts';
import type { AgentWords } from './texts.ts';

export const words: AgentWords = {
  text: {
    lab: { title: 'วงจรชีวิตของ tool call', picture: (state, meaning) => `แผนภาพสถานะ tool call อยู่ที่ ${state}: ${meaning}` },
    counters: { cycle: 'เรียกในรอบนี้', total: 'เรียกทั้งหมด' },
    moves: { receive_once: 'เรียก tool', receive_cycle: 'เรียกจนครบรอบ' },
    answer: {
      moved: {
        READY: 'agent กำลังจะเรียก refund_order',
        QUARANTINED: 'retry ครบแล้ว tool call จึงย้ายไป DLQ และรอให้คุณเลือกว่าจะ Hold หรือ Redrive',
        REDRIVEN: 'ผ่านครบ 8 gate ลองได้อีกหนึ่งครั้ง แต่ยังไม่ได้เรียก tool',
        SUCCEEDED: 'tool รับคำสั่งแล้ว แต่ยังไม่ได้พิสูจน์ว่าเงินถึงลูกค้า',
      },
      why: {
        not_quarantined: 'redrive ได้เฉพาะ tool call ที่เป็น QUARANTINED',
        approval_required: 'ยังไม่มีใครอนุมัติ tool call นี้',
        unfixed: 'ตัว tool ไม่รองรับ argument นี้',
        unknown_effect: 'timeout หลัง tool เริ่มทำงาน จึงอาจคืนเงินไปแล้ว',
        expired: 'คำขอหมดอายุแล้ว การอนุมัติจึงใช้ไม่ได้',
        operation_id_changed: 'operation ID เปลี่ยน ผู้ให้บริการชำระเงินจะถือว่าเป็นการคืนเงินรายการใหม่',
        body_changed: 'ไม่ใช่ call ที่ได้รับอนุมัติ',
      },
      next: {
        not_quarantined: 'ตรวจว่า tool call อยู่ที่ไหนและใครเป็นผู้เรียก',
        approval_required: 'ขอให้คนอนุมัติ tool call นี้โดยเฉพาะ การอนุมัติทั้ง tool ยังไม่พอ',
        unfixed: 'แสดงว่าแก้อะไรไปแล้ว การถาม model ใหม่ไม่ใช่การแก้',
        unknown_effect: 'ถามผู้ให้บริการชำระเงินว่ามีการคืนเงินของ operation ID นี้หรือไม่',
        expired: 'ตรวจว่าลูกค้ายังควรได้เงินคืนหรือไม่',
        operation_id_changed: 'หา ID ที่งานนี้ได้รับก่อนการเรียกครั้งแรก',
        body_changed: 'หา argument ที่อนุมัติไว้ แล้วส่ง tool call ที่เก็บไว้โดยไม่ถาม model ใหม่',
      },
    },
    timeline: {
      done: (action) => th.timeline.done(action).replace(/^consumer/, 'tool').replace(/^body/, 'call').replace(/^รับจนครบรอบ$/, 'เรียกจนครบรอบ').replace(/^รับข้อความ$/, 'เรียก tool'),
    },
    predict: { ask: (move) => `${move}: tool call จะจบที่สถานะใด` },
    facts: {
      schema: (schema, covered) => (schema === null ? 'ไม่ระบุ schema' : `tool ${covered ? 'รองรับ' : 'ไม่รองรับ'} v${schema}`),
      stored: (same) => (same ? 'call เดิม' : 'call เปลี่ยนไป'),
    },
    controls: { body: 'argument ที่เก็บไว้ (JSON)', useBody: 'ใช้ argument นี้', restoreBody: 'คืนค่า argument เดิม', candidate: 'candidate argument (JSON)' },
    note: {
      redriven: (state) => `REDRIVE ตอนนี้ tool call อยู่ที่ ${state}`,
      onHold: 'HOLD tool call ยังอยู่ที่ QUARANTINED',
      bodyHash: 'SHA-256 ของ argument',
      failed: 'tool ที่ล้มเหลว',
      failedOn: (supported, schema) => `รองรับ schema ${supported} แต่ argument ใช้ ${schema}`,
      receives: 'การเรียก',
      isPoison: (budget) => `ใช่ tool ปฏิเสธครบ ${budget} ครั้ง เรียกแบบเดิมก็จะล้มเหลวอีก`,
      fixed: (fixed, supported, covered) =>
        `${fixed ? 'ยืนยันว่าแก้แล้ว' : 'ยังไม่ได้ยืนยันว่าแก้'} tool รองรับ ${supported} ซึ่ง${covered ? 'ครอบคลุม' : 'ยังไม่ครอบคลุม'} argument นี้`,
      body: 'argument',
      includeBody: 'ใส่ argument ลงในบันทึก',
      warning: 'argument อาจมีข้อมูลส่วนบุคคลหรือความลับ ตรวจดูก่อนส่งต่อบันทึก',
    },
    twin: { where: (id, state, meaning) => `tool call ${id} อยู่ที่ ${state} (${meaning})` },
    record: { supported: 'tool รองรับ', body: 'argument แบบ canonical' },
    limits: {
      points: [
        'แล็บนี้เป็นแบบจำลองในหน่วยความจำ ไม่มี agent, language model หรือ tool จริง',
        'การอนุมัติเป็นเพียงช่องติ๊ก ไม่ใช่การตรวจสิทธิ์ hash บอกว่า argument ไม่เปลี่ยน แต่ไม่บอกว่าใครอนุมัติ ใช้ได้กี่ครั้ง หรือถูกต้องหรือไม่',
        'ใน agent จริง คำขอกับการอนุมัติหมดอายุแยกกัน แล็บนี้นับเวลาชุดเดียวตั้งแต่เริ่มคำขอ',
        'SUCCEEDED หมายถึง tool ตอบกลับ ไม่รับประกัน exactly-once หรือว่าเงินถึงลูกค้า ช่องว่างระหว่างการตรวจครั้งสุดท้ายกับการเรียกปิดได้ด้วย idempotency key ที่ปลายทางเท่านั้น',
      ],
    },
  },
  lab: {
    title: 'Tool call ล้มเหลวซ้ำ เรียกใหม่ได้เลยไหม?',
    diagram: { consumer: 'Tool', states: { READY: 'มาจาก agent' } },
    opening: ['[agent:AI agent] เรียก tool เพื่อคืนเงิน ฿100 ให้ลูกค้า', 'ตัว [worker:tool] ต้องคืนเงินแค่ครั้งเดียว'],
    order: 'Tool call: คืนเงิน ฿100',
    deliver: 'ให้ agent ทำงาน',
    message: 'Tool call นี้',
    bank: { name: 'ระบบชำระเงิน', total: 'ยอดที่คืนไป (ออเดอร์ ฿100)', unrecorded: 'ระบบเราไม่มีบันทึกว่าคืนแล้ว', request: 'คืนเงิน ฿100', again: 'คืนเงินอีก ฿100', lookup: 'คืนเงินไปหรือยัง?', found: 'คืนแล้ว ฿100' },
    candidate: 'Call ใหม่:',
    candidateDiffers: 'call ใหม่ไม่ตรงกับ call เดิม',
    candidateRefused: 'argument ใหม่ไม่ตรงกับ call ที่เก็บไว้ ให้เรียก call เดิมแทน',
    expired: { atReceive: 'gate 5 ป้องกันเฉพาะการ redrive ส่วนการเรียกตามปกติต้องตรวจอายุเอง' },
    inputs: { schemas: 'schema ของ argument ที่ tool รองรับ', edit: 'แก้ไข tool call' },
    effects: { unknown: 'อาจคืนเงินไปแล้ว', happened: 'คืนเงินไปแล้ว' },
    effectAdvice: {
      none: 'ผู้ให้บริการชำระเงินยืนยันว่าไม่มีการคืนเงินรายการนี้ การ redrive จึงไม่ทำให้คืนเงินซ้ำ',
      unknown: 'ครั้งก่อน timeout จึงอาจคืนเงินไปแล้ว ให้ค้น operation ID นี้ในผู้ให้บริการชำระเงิน',
      happened: 'ครั้งก่อนคืนเงินไปแล้ว ถ้าเรียกอีกจะจ่ายซ้ำ',
    },
    attemptFailed: (attempt, budget) => `ครั้งที่ ${attempt} จาก ${budget} ล้มเหลว เพราะ tool ไม่รองรับ argument นี้ agent จะ retry`,
    duplicate: {
      certain: 'คืนเงินซ้ำไปแล้ว',
      possible: 'อาจคืนเงินซ้ำไปแล้ว',
      atReceive: 'gate 4 ป้องกันเฉพาะการ redrive ส่วนการเรียกตามปกติต้องใช้ idempotency key',
    },
    guide: {
      start: ['ดูว่าการเรียกล้มเหลวอย่างไร:', 'agent สั่งคืนเงินด้วย argument v2 ที่ tool ยังไม่รองรับ'],
    },
  },
  guide: {
    steps: {
      deploy: ['Tool call นี้ย้ายไป DLQ แล้ว', 'ตัว tool ยังไม่รองรับ argument นี้ ให้แก้ตรงนี้ก่อน'],
      confirm_fix: ['ยืนยันการแก้', 'ตัว tool รุ่นใหม่ทดสอบผ่านแล้ว ให้ยืนยันที่ gate 3'],
      approve: ['ขออนุมัติ', 'จะผ่าน gate 2 ได้ ต้องมีคนอนุมัติ tool call นี้'],
      redrive: ['แก้และอนุมัติแล้ว', 'การ redrive จะเรียก tool call เดิม โดยไม่ถาม model ใหม่'],
      consume: ['ตอนนี้ยังไม่ได้คืนเงิน', 'ก่อน tool ทำงาน จะตรวจ gate 3 ถึง 7 ซ้ำ'],
      done: ['คืนเงินครั้งเดียว', 'คุณแก้ที่ tool โดยไม่แตะ tool call เลย'],
      duplicated: ['ประมวลผลแล้ว แต่ไม่ปลอดภัย', 'ครั้งก่อนอาจคืนเงินไปแล้ว กรณีถัดไปจะแสดงว่าควรทำอย่างไร'],
      holding: ['คุณเลือกที่จะยังไม่ redrive', 'tool call ยังอยู่ใน DLQ และ redrive ภายหลังได้'],
      receiveRefused: ['tool call นี้ถูกแก้ไข', 'การเรียกทุกครั้งจะตรวจ gate 6 และ 7 จึงถูกปฏิเสธก่อน tool ทำงาน ลองกดดูได้'],
      stop: ['หยุดก่อน: เรียกตอนนี้อาจคืนเงินซ้ำ', 'gate 4 ป้องกันเฉพาะการ redrive ส่วนการเรียกตามปกติต้องใช้ idempotency key (บทที่ 2) ซึ่ง tool นี้ยังไม่มี'],
    },
    closing: ['ในระบบจริง เห็น SUCCEEDED แล้วให้เช็กยอดด้วย', 'ตัว agent ไม่มี gate จนกว่าคุณจะสร้างเอง'],
    reasons: {
      unknown: 'มีแต่ผู้ให้บริการชำระเงินที่รู้ว่าคืนเงินหรือยัง (gate 4) ต้องค้น operation ID ใน dashboard หรือ API ของระบบนั้น',
      happened: 'คืนเงินไปแล้ว (gate 4) จะแก้โค้ดหรืออนุมัติก็ย้อนไม่ได้',
      gates: {
        remediation: 'ไม่มี tool รุ่นใดรองรับ argument นี้ได้ (gate 3) agent ต้องเรียกใหม่ให้ถูกต้อง',
        age: 'คำขอหมดอายุแล้ว (gate 5) จะแก้โค้ดหรืออนุมัติอายุก็ไม่ลดลง',
        body: 'call นี้ไม่ตรงกับต้นฉบับ (gate 7) จึงไม่ใช่คำขอเดิมแล้ว',
      },
    },
  },
};
