// Every word on screen in Thai.
import type { Action, ActionView, ErrorDetail } from '../../core/view.ts';
import type { Text } from './en.ts';

const versions = (schemas: number[]) => schemas.map((schema) => `v${schema}`).join(', ');

export const th: Text = {
  language: 'ไทย',
  chrome: {
    languages: 'ภาษา',
    theme: 'ธีมสี',
    themes: { auto: 'สี: ตามระบบ', light: 'สี: สว่าง', dark: 'สี: มืด' },
    loading: 'กำลังเปิดแล็บ …',
    failed: 'เปิดแล็บไม่สำเร็จ',
    failedNext:
      'แล็บนี้ต้องใช้ WebAssembly และไฟล์ของแล็บเอง ถ้าโรงเรียนหรือบริษัทปิดกั้นไว้ ให้ขอผู้ดูแลระบบอนุญาตสามอย่าง คือ สคริปต์ของเว็บนี้, "wasm-unsafe-eval" และ worker',
    missingFile: 'ไม่พบไฟล์นี้ หรือไฟล์ถูกปิดกั้น หรือเป็นคนละรุ่น ให้เผยแพร่โฟลเดอร์ labs จาก build เดียวกัน โดยใช้ CORS header เดียวกับ dlq-lab.js:',
    crashed: 'เกิดข้อผิดพลาดในตัวแล็บเอง แล็บจึงเริ่มใหม่แล้ว โปรดแจ้งว่าคุณทำอะไรก่อนเกิดข้อผิดพลาด',
    unknownLab: (lab: string) => `ไม่มีแล็บชื่อ "${lab}"`,
  },
  lab: {
    keys: 'ปุ่มลัด',
    showPicture: 'แสดงแผนภาพ',
    title: 'วงจรชีวิตของข้อความ',
    picture: (state, meaning) => `แผนภาพสถานะ ข้อความอยู่ที่ ${state}: ${meaning}`,
    altered: 'มี gate ที่ถูกข้ามหรือกฎที่ถูกเปลี่ยน จึงไม่ใช่กฎของบทเรียน',
    views: { lifecycle: 'เปิดในแล็บ', check: 'Model checker', walls: 'มุมมอง 3D' },
  },
  states: {
    READY: 'รออยู่ในคิว',
    RETRY: 'รอ retry',
    QUARANTINED: 'อยู่ใน DLQ',
    HELD: 'ถูก gate ปฏิเสธ',
    REDRIVEN: 'ลองได้อีกหนึ่งครั้ง',
    SUCCEEDED: 'ประมวลผลแล้ว',
  },
  counters: {
    title: 'ตัวนับ',
    operation: 'Operation ID',
    cycle: 'รับในรอบนี้',
    total: 'รับรวม (ครั้ง)',
    redrives: 'Redrive แล้ว',
    of: (count: number, budget: number) => `${count} จาก ${budget}`,
  },
  moves: {
    receive_once: 'รับข้อความ',
    receive_cycle: 'รับจนครบรอบ',
    redrive: 'Redrive',
    consume: 'Consume',
  },
  actions: {
    title: 'คำสั่ง',
    tick: 'เวลา +1',
    hold: 'Hold ใน DLQ',
    crash: 'จำลอง crash',
    play: 'เล่น',
    pause: 'หยุดชั่วคราว',
    step: 'ทีละขั้น',
    replay: 'ดูซ้ำ',
    skip: 'ข้าม',
    scrub: 'ตำแหน่งในรอบนี้',
    undo: 'ย้อนกลับ',
    reset: 'เริ่มใหม่',
    share: 'แชร์',
    close: 'ปิด',
    check: 'ตรวจ',
    next: (title) => `ถัดไป: ${title}`,
    again: 'ลองอีกรอบ',
  },
  picker: { kinds: { case: 'กรณี', scenario: 'สถานการณ์', topic: 'หัวข้อ', exercise: 'แบบฝึกหัด' }, custom: 'การทดลองของคุณ' },
  direction: (from, to) => `จาก ${from} ถึง ${to}`,
  sequence: {
    attempts: (first, last) => (first === last ? `ครั้งที่ ${first}` : `ครั้งที่ ${first}–${last} เหมือนกันทุกครั้ง`),
    transaction: { open: 'transaction:\nยังไม่ commit', committed: 'transaction:\ncommit แล้ว', rolled_back: 'transaction:\nถูก rollback' },
    states: { uncommitted: 'ยังไม่ commit', rolled_back: 'ถูก rollback' },
  },
  experiment: 'ทดลองเอง',
  decision: { retry: 'ลองแบบอื่น', harmless: 'ตรงนี้ไม่เสียหาย', tryThis: 'ลองอันนี้', crashHere: 'Crash ตรงนี้', anyPoint: 'Crash ที่จุดใดก็ตาม', crashPoints: 'ผลเมื่อ crash ที่แต่ละจุด', others: 'ลองตัวเลือกอื่น', next: 'คำถามถัดไป', back: 'กลับไปที่คำถาม', was: (value) => `ก่อนแก้ ${value}` },
  takeaway: { title: 'สรุป', systems: 'ในระบบจริง', code: 'โค้ด', withCode: 'โค้ดและสรุป' },
  answer: {
    title: 'ผลลัพธ์',
    turned: (step) => step,
    moved: {
      READY: 'ข้อความรออยู่ในคิวหลัก',
      RETRY: 'ครั้งนี้ล้มเหลว คิวจะส่งข้อความมาอีก',
      QUARANTINED: 'retry ครบแล้ว ข้อความจึงย้ายไป DLQ และจะไม่ถูก retry อีก',
      HELD: 'ข้อความถูกหยุดไว้',
      REDRIVEN: 'ผ่านครบ 8 gate ลองได้อีกหนึ่งครั้ง แต่ยังไม่ได้ประมวลผล',
      SUCCEEDED: 'consumer ประมวลผลข้อความแล้ว ในระบบจริงควรตรวจผลที่ระบบปลายทางด้วย',
    },
    unchanged: (state: string) => `ไม่มีอะไรเปลี่ยน เพราะคำสั่งนี้ใช้ในสถานะ ${state} ไม่ได้`,
    heldAt: {
      receive: 'ถูกปฏิเสธก่อนรับ',
      redrive: 'ถูกปฏิเสธตอน redrive',
      consume: 'ถูกปฏิเสธตอน consume',
    },
    gate: (number: number) => `gate ${number}`,
    where: (at: string, gate: string) => `${at} ที่ ${gate}`,
    unconfirmed: 'ยังไม่ได้ยืนยันว่าแก้ต้นเหตุแล้ว',
    why: {
      not_quarantined: 'redrive ได้เฉพาะข้อความที่เป็น QUARANTINED',
      approval_required: 'ยังไม่มีใครอนุมัติการ redrive ครั้งนี้',
      unfixed: 'ตัว consumer ไม่รองรับ schema นี้',
      unknown_effect: 'การลองครั้งก่อนอาจเกิด side effect ไปแล้ว',
      expired: 'อายุของข้อความถึง TTL แล้ว การ redrive ไม่ได้เริ่มนับอายุใหม่',
      operation_id_changed: 'operation ID เปลี่ยน จึงตรวจจับงานซ้ำไม่ได้',
      body_changed: 'body hash เปลี่ยน ให้แก้ที่ consumer แทนการแก้ข้อความ',
      replay_limit: 'ใช้โควตา redrive หมดแล้ว',
    },
    next: {
      not_quarantined: 'ตรวจว่าข้อความอยู่ที่ไหนและใครเป็นผู้ย้าย',
      approval_required: 'ขอการอนุมัติจากผู้มีสิทธิ์ พร้อมเวลาและเหตุผล',
      unfixed: 'ยืนยันว่า consumer ที่รันอยู่รองรับ schema นี้ หรือ deploy โค้ดที่แก้',
      unknown_effect: 'ตรวจกับระบบปลายทางว่า operation ID นี้เกิดผลแล้วหรือยัง',
      expired: 'ถามลูกค้าว่ายังต้องการรายการที่หมดอายุไหม',
      operation_id_changed: 'ตรวจว่าใครเปลี่ยน ID และข้อความนี้เป็นของงานใด',
      body_changed: 'ตรวจว่า body เปลี่ยนที่จุดใด และขอต้นฉบับจาก producer',
      replay_limit: 'ตรวจว่าการ redrive ครั้งก่อนได้ผลอย่างไร',
    },
    refused: {
      no_byte_to_change: 'body นี้ไม่มีตัวอักษรที่เปลี่ยนให้อัตโนมัติได้ ให้แก้ไขเองแทน',
      last_tick: 'เวลาถึงค่าสูงสุดแล้ว',
    },
  },
  timeline: {
    title: 'ประวัติ',
    back: 'ย้อนกลับ',
    forward: 'ทำซ้ำ',
    start: 'เริ่มต้น',
    branch: (step: string) => `อีกเส้นทางหลังจาก: ${step}`,
    line: 'เส้นทางปัจจุบัน',
    moment: (step: string, state: string) => `${step} แล้วอยู่ที่ ${state}`,
    at: (step: string) => `ขั้นล่าสุด: ${step}`,
    compare: 'เปรียบเทียบ',
    done: (action: Action | ActionView): string => {
      if (typeof action === 'string') {
        return {
          receive_once: 'รับข้อความ',
          receive_cycle: 'รับจนครบรอบ',
          redrive: 'Redrive',
          consume: 'Consume',
          tick: 'เวลา +1',
          change_one_byte: 'body เปลี่ยนหนึ่งไบต์',
          restore_body: 'body กลับเป็นค่าเดิม',
          restore_operation_id: 'ID กลับเป็นค่าเดิม',
          no_candidate: 'ถอน candidate',
        }[action];
      }
      if ('clock' in action) return `ตั้งเวลาเป็น ${action.clock}`;
      if ('supported' in action) return action.supported.length > 0 ? `consumer รองรับ ${versions(action.supported)}` : 'consumer ไม่รองรับ schema ใดเลย';
      if ('effect_unknown' in action) return action.effect_unknown ? 'เสี่ยงเกิด side effect ซ้ำ' : 'ยืนยันว่าไม่เกิด side effect';
      if ('body' in action) return 'body ถูกแก้ไข';
      if ('operation_id' in action) return `ID เปลี่ยนเป็น ${action.operation_id}`;
      if ('approved' in action) return action.approved ? 'อนุมัติแล้ว' : 'ถอนการอนุมัติ';
      if ('remediation_fixed' in action) return action.remediation_fixed ? 'ยืนยันว่าแก้แล้ว' : 'ระบุว่ายังไม่แก้';
      if ('candidate' in action) return 'เสนอ candidate';
      return `ย้ายไปที่ ${action.state}`;
    },
  },
  preview: {
    show: 'แสดงผลของขั้นถัดไป',
    moved: (move, state) => `→ ถ้ากด ${move} จะไปที่ ${state}`,
    held: (move, code, gate) => `→ ถ้ากด ${move} จะไม่ผ่าน gate ${gate} (${code})`,
  },
  predict: {
    show: 'ทายก่อนกด',
    ask: (move: string) => `${move}: ข้อความจะจบที่สถานะใด`,
    cancel: 'ยกเลิก',
    tally: (right: number, wrong: number) => `ทายถูก ${right} ครั้ง ผิด ${wrong} ครั้ง`,
    right: 'คุณทายถูก',
    wrong: (said: string) => `คุณทายว่า ${said}`,
  },
  gates: {
    title: 'Gate ก่อน redrive',
    finalTitle: 'Final gate ก่อน consume',
    names: {
      quarantined: 'อยู่ใน DLQ',
      approval: 'การอนุมัติ',
      remediation: 'แก้ต้นเหตุ',
      known_effect: 'Side effect',
      age: 'อายุ',
      identity: 'ID ของงาน',
      body: 'เนื้อหา',
      redrive_budget: 'โควตา redrive',
      schema: 'Schema',
    },
    verdicts: {
      passed: 'ผ่าน',
      stopped: 'ปฏิเสธ',
      not_reached: 'ยังไม่ถึง',
      off: 'ข้ามการตรวจ',
    },
  },
  facts: {
    state: (state) => (state === 'QUARANTINED' ? 'สถานะเป็น QUARANTINED' : `สถานะเป็น ${state} ไม่ใช่ QUARANTINED`),
    approved: (yes: boolean) => (yes ? 'ผู้ดูแลอนุมัติแล้ว' : 'ยังไม่มีใครอนุมัติ'),
    remediation: (fixed: boolean) => (fixed ? 'ระบุว่าแก้แล้ว' : 'รอยืนยัน'),
    schema: (schema, covered) => (schema === null ? 'ไม่ระบุ schema' : `consumer อ่าน v${schema} ${covered ? 'ได้' : 'ไม่ได้'}`),
    ofCandidate: 'candidate',
    effect: (known: boolean) => (known ? 'ครั้งก่อนไม่เกิด side effect' : 'เสี่ยงเกิด side effect ซ้ำ'),
    age: (age, ttl) => `อายุ ${age} tick หมดอายุเมื่อครบ ${ttl}`,
    identity: (same: boolean) => (same ? 'operation ID เดิม' : 'operation ID เปลี่ยนไป'),
    stored: (same: boolean) => (same ? 'body hash เดิม' : 'body hash เปลี่ยนไป'),
    candidate: (same: boolean) => (same ? 'candidate ตรงกัน' : 'candidate ไม่ตรงกัน'),
    redrives: (redrives: number, budget: number) => `ใช้ไป ${redrives} จาก ${budget}`,
  },
  errors: {
    place: (line: number, column: number) => `บรรทัด ${line} คอลัมน์ ${column}`,
    kept: 'สิ่งที่พิมพ์ไว้ยังอยู่ และข้อความไม่เปลี่ยน',
    of: {
      bad_argument: () => 'ค่านี้ผิดชนิดหรืออยู่นอกช่วงที่ใช้ได้',
      too_many_schemas: ({ limit = 0 }: ErrorDetail) => `consumer รองรับ schema ได้ไม่เกิน ${limit} รุ่น`,
      trace_id_too_long: ({ limit = 0 }: ErrorDetail) => `trace ID ยาวได้ไม่เกิน ${limit} ไบต์ใน UTF-8`,
      operation_id_too_long: ({ limit = 0 }: ErrorDetail) => `operation ID ยาวได้ไม่เกิน ${limit} ไบต์ใน UTF-8`,
      history_full: ({ limit = 0 }: ErrorDetail) => `ประวัติเก็บได้ไม่เกิน ${limit} ขั้น กดเริ่มใหม่เพื่อไปต่อ`,
      link_too_long: ({ limit = 0 }: ErrorDetail) => `ลิงก์ยาวได้ไม่เกิน ${limit} ตัวอักษร body ขนาดใหญ่ใส่ลงในลิงก์ไม่ได้`,
      link_newer: () => 'ลิงก์นี้สร้างจากแล็บรุ่นใหม่กว่า ลองโหลดหน้านี้ใหม่ หรือขอลิงก์ของรุ่นนี้',
      link_other_lab: () => 'ลิงก์นี้เป็นของแล็บอื่น',
      link_broken: () => 'ลิงก์นี้ไม่ครบ เสียหาย หรือสร้างจากแล็บรุ่นเก่า จึงเปิดไม่ได้ ให้ขอลิงก์ใหม่',
      body_too_large: ({ limit = 0 }: ErrorDetail) => `body มีขนาดได้ไม่เกิน ${limit} ไบต์`,
      body_not_utf8: () => 'body ไม่ได้เข้ารหัสเป็น UTF-8 ที่ถูกต้อง',
      body_not_json: () => 'body ไม่ใช่ JSON ให้ตรวจตรงบรรทัดและคอลัมน์ที่แจ้งไว้ ว่าเครื่องหมาย , เครื่องหมาย " หรือวงเล็บผิดหรือไม่',
      body_not_object: () => 'body ต้องเป็น JSON object คือขึ้นต้นด้วย { และลงท้ายด้วย }',
      body_too_deep: ({ limit = 0 }: ErrorDetail) => `body ซ้อนกันลึกเกิน ${limit} ชั้น`,
      body_lone_surrogate: () => 'มี escape ที่เป็นเพียงครึ่งหนึ่งของ surrogate pair ให้เขียนทั้งคู่ หรือเขียนตัวอักษรนั้นตรง ๆ',
      body_not_finite: () => 'NaN, Infinity และตัวเลขที่ใหญ่เกิน double ไม่มีรูปแบบ canonical',
    },
  },
};
