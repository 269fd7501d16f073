// The scenario form, and the lab's text for an author's message, in Thai.
import type { CustomWords } from './texts.ts';

const downstream = {
  name: 'ปลายทาง',
  amount: '',
  total: 'ครั้งที่เกิด side effect',
  unrecorded: 'ระบบเราไม่มีบันทึกว่าเกิดแล้ว',
  request: 'ส่ง request',
  again: 'ส่ง request ซ้ำ',
  lookup: 'เกิดไปหรือยัง?',
  found: 'เกิดแล้ว',
};

const FIRST_STEP = 'ดูว่าข้อความล้มเหลวอย่างไร:';

export const words: CustomWords = {
  form: {
    title: 'เริ่มด้วยข้อความของคุณ',
    lead: 'สถานการณ์ทั้งหมดเก็บอยู่ในลิงก์ ใครมีลิงก์ก็อ่านได้ จึงไม่ควรใส่ข้อมูลส่วนบุคคลหรือความลับ',
    exampleName: 'ส่งอีเมล',
    subject: { title: 'ประเภท', message: 'ข้อความในคิว', agent: 'Tool call ของ agent' },
    fields: {
      operation_id: ['Operation ID', 'ค่านี้คงเดิมทุกครั้งที่ retry และ redrive'],
      side_effect: ['ชื่อของ side effect', 'ไม่เกิน 60 ตัวอักษร ถ้าเว้นว่างจะใช้ “ตัดเงินลูกค้า”'],
      body: ['Body (JSON)', 'consumer จะล้มเหลวถ้าไม่รองรับ "schema_version" ของ body'],
      receive_budget: ['โควตาการรับ', 'จำนวนครั้งก่อนเข้า DLQ'],
      redrive_budget: ['โควตา redrive', 'จำนวนครั้งที่ redrive ได้'],
      ttl: ['TTL', 'จำนวน tick ก่อนหมดอายุ'],
      supported: ['schema ที่รองรับ', 'ก่อนแก้ consumer'],
    },
    required: 'ต้องกรอกช่องนี้',
    invalid: {
      side_effect: 'ใช้ข้อความบรรทัดเดียว ไม่เกิน 60 ตัวอักษร (นับสระและวรรณยุกต์ด้วย)',
      receive_budget: 'กรอกจำนวนเต็มตั้งแต่ 1 ถึง 255',
      redrive_budget: 'กรอกจำนวนเต็มตั้งแต่ 0 ถึง 255',
      ttl: 'กรอกจำนวนเต็มตั้งแต่ 0 ถึง 4294967295 โดยไม่ใส่หน่วย',
      supported: 'กรอกจำนวนเต็ม เช่น 1, 2',
    },
    tooLong: (bytes) =>
      `มีขนาด ${bytes} ไบต์ แต่ลิงก์เก็บได้ประมาณ 5000 ไบต์ (อักษรไทยใช้ตัวละ 3 ไบต์) ให้ลบบางฟิลด์ออก มีเพียง "schema_version" ที่มีผลต่อผลลัพธ์`,
    outlook: {
      title: 'สิ่งที่จะเกิดขึ้น:',
      invalid: 'แก้ช่องที่ไม่ถูกต้องก่อนจึงจะแสดงผลได้',
      redrivable: (receives, schema) => `ข้อความจะล้มเหลว ${receives} ครั้งแล้วย้ายไป DLQ เมื่อผู้เรียน deploy v${schema} และอนุมัติแล้วจึง redrive ได้`,
      succeeds: (schema) => `consumer รองรับ v${schema} อยู่แล้ว ข้อความจึงสำเร็จตั้งแต่ครั้งแรกและไม่เข้า DLQ`,
      noSchema: 'body ไม่มี "schema_version" ที่ชั้นนอกสุด',
      badSchema: '"schema_version" ต้องเป็นจำนวนเต็มและไม่มีเครื่องหมายคำพูด',
      neverFixed: 'ข้อความจะย้ายไป DLQ แต่ไม่มี consumer ใดรองรับได้ จึง redrive ไม่ได้เลย',
      expired: 'ข้อความจะย้ายไป DLQ แต่ TTL เป็น 0 จึงหมดอายุตั้งแต่ต้นและ redrive ไม่ได้เลย',
      noRedrives: 'ข้อความจะย้ายไป DLQ แต่โควตา redrive เป็น 0 จึง redrive ไม่ได้เลย',
    },
    fixes: {
      consumer: (schema) => `ให้ consumer รองรับเฉพาะ v${schema}`,
      schema: 'ตั้ง "schema_version" เป็น 2',
      shorten: 'เก็บไว้เฉพาะ "schema_version"',
      quotes: 'เปลี่ยนเป็นเครื่องหมายคำพูดแบบตรง',
    },
    start: 'เริ่ม',
    started: ['สถานการณ์ของคุณพร้อมแล้ว', 'กด "แชร์" เพื่อรับลิงก์ element สำหรับหน้าเว็บ หรือโพลในชั้นเรียน ถ้าจะแชร์สถานะอื่นให้เล่นไปถึงจุดนั้นก่อน'],
  },
  message: {
    lab: {
      title: 'ข้อความล้มเหลวซ้ำ ส่งใหม่ได้เลยไหม?',
      deliver: 'ส่งข้อความ',
      bank: downstream,
      guide: { start: [FIRST_STEP, 'ข้อความนี้ใช้ schema ที่ consumer ยังอ่านไม่ได้'] },
    },
  },
  named: (name) => ({
    text: {
      note: {
        effects: {
          none: `“${name}”: ไม่เกิด`,
          unknown: `“${name}”: ไม่ทราบ การลองครั้งก่อนอาจเกิดผลไปแล้ว`,
          happened: `“${name}”: เกิดขึ้นแล้ว ถ้า redrive จะเกิดซ้ำ`,
        },
      },
    },
    lab: {
      bank: { total: `× “${name}”` },
      effects: { unknown: `“${name}” อาจเกิดขึ้นแล้ว`, happened: `“${name}” เกิดขึ้นแล้ว` },
      effectAdvice: {
        none: `ระบบปลายทางยืนยันว่า “${name}” ไม่ได้เกิดขึ้นในครั้งที่ล้มเหลว การ redrive จึงไม่ทำให้เกิดซ้ำ`,
        unknown: `ครั้งก่อน timeout “${name}” จึงอาจเกิดขึ้นแล้ว ให้ค้น operation ID นี้ในระบบปลายทาง`,
        happened: `“${name}” เกิดขึ้นแล้ว ถ้าประมวลผลข้อความนี้อีกจะเกิดซ้ำ`,
      },
      duplicate: { certain: `“${name}” เกิดซ้ำ`, possible: `“${name}” อาจเกิดซ้ำ` },
      guide: { start: [FIRST_STEP, `side effect ของข้อความนี้คือ “${name}” แต่ consumer ยังอ่าน schema ไม่ได้`] },
    },
    guide: {
      steps: {
        done: [`ประมวลผลแล้ว “${name}” เกิดครั้งเดียว`, 'ครั้งนี้หลักฐานบอกว่าทำได้อย่างปลอดภัย'],
        duplicated: ['ประมวลผลแล้ว แต่ไม่ปลอดภัย', `“${name}” อาจเกิดขึ้นแล้วตั้งแต่ครั้งก่อน`],
        stop: [`หยุดก่อน: ถ้ารับตอนนี้ “${name}” อาจเกิดซ้ำ`, 'gate 4 ป้องกันเฉพาะการ redrive ส่วนการรับตามปกติต้องใช้ idempotent consumer ซึ่งตัวนี้ยังไม่ใช่'],
      },
      reasons: {
        unknown: `มีแต่ระบบปลายทางที่รู้ว่า “${name}” เกิดขึ้นหรือยัง (gate 4) ต้องค้น operation ID ในระบบนั้น`,
        happened: `“${name}” เกิดขึ้นแล้ว (gate 4) จะแก้โค้ดหรืออนุมัติก็ย้อนไม่ได้`,
      },
    },
  }),
  namedCall: (name) => ({
    text: {
      answer: {
        moved: { READY: 'agent กำลังจะเรียก tool', SUCCEEDED: `tool รับคำสั่งแล้ว แต่ยังไม่ได้พิสูจน์ว่า “${name}” เกิดขึ้นจริง` },
        why: {
          unknown_effect: `timeout หลัง tool เริ่มทำงาน ดังนั้น “${name}” อาจเกิดขึ้นแล้ว`,
          operation_id_changed: 'operation ID เปลี่ยน ระบบปลายทางจะถือว่าเป็นงานใหม่',
        },
        next: {
          unknown_effect: 'ค้น operation ID นี้ในระบบปลายทาง',
          expired: 'ตรวจว่ายังต้องทำ tool call นี้อยู่หรือไม่',
        },
      },
    },
    lab: {
      effectAdvice: { happened: `“${name}” เกิดขึ้นแล้ว ถ้าเรียก tool อีกจะเกิดซ้ำ` },
      guide: { start: ['ดูว่าการเรียกล้มเหลวอย่างไร:', `agent เรียก tool เพื่อ “${name}” แต่ tool ยังไม่รองรับ argument นี้`] },
    },
    guide: {
      steps: {
        consume: ['ตอนนี้ tool ยังไม่ได้ทำงาน', 'ก่อน tool ทำงาน จะตรวจ gate 3 ถึง 7 ซ้ำ'],
        stop: [
          `หยุดก่อน: ถ้าเรียกตอนนี้ “${name}” อาจเกิดซ้ำ`,
          'gate 4 ป้องกันเฉพาะการ redrive ส่วนการเรียกตามปกติต้องใช้ idempotency key ซึ่ง tool นี้ยังไม่มี',
        ],
      },
    },
  }),
};
