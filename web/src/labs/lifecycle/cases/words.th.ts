// The text of the cases' decisions, the recap and the challenges, in Thai.
import type { CasesText } from './words.en.ts';

const cases: CasesText['cases'] = {
  known_effect: {
    title: 'การตัดเงิน timeout',
    setup: 'คราวนี้ออ⁠เด⁠อร์เข้า DLQ ตอนผู้ให้บริการชำระเงินล่ม ตอนนี้ระบบกลับมาปกติ มีคนอนุมัติให้ redrive แล้ว และลูกค้ากำลังรออยู่',
    hold: () => 'เมื่อตรวจกับผู้ให้บริการก็พบว่าตัดเงินไปแล้ว เพียงแต่ response หาย',
    redrive: (times) => `ลูกค้าถูกตัดเงิน ${times} เพราะครั้งที่ timeout สำเร็จไปแล้ว เพียงแต่ response หายระหว่างทาง`,
    gated: () => 'gate 4 ปฏิเสธ จึงไม่ตัดเงินซ้ำ ขั้นต่อไปคือตรวจกับผู้ให้บริการว่า operation ID นี้ถูกตัดเงินแล้วหรือยัง',
    takeaway: [
      'Gate 4 Side effect:',
      'timeout ไม่ได้แปลว่าล้มเหลว ถ้าไม่ทราบว่าเกิด side effect (ผลที่ปลายทาง) หรือไม่ ให้ Hold แล้วตรวจสอบ ถ้าเกิดแล้ว ห้าม redrive',
    ],
  },
  remediation: {
    title: 'ticket บอกว่า “แก้แล้ว”',
    setup: 'โค้ดที่แก้เรื่อง schema ถูก merge และปิด ticket แล้ว และมีคนอนุมัติให้ redrive',
    hold: () => 'โค้ด merge แล้วแต่ยังไม่ได้ deploy และคุณยังไม่เสียโควตา redrive',
    redrive: () => 'โค้ดที่แก้ยังไม่ได้ deploy ข้อความจึงล้มเหลวซ้ำ และเสียโควตา redrive ไปเปล่า ๆ',
    gated: () => 'gate 3 ปฏิเสธ โควตา redrive จึงยังอยู่',
    takeaway: ['Gate 3 แก้ต้นเหตุ:', 'poison message จะล้มเหลวแบบเดิมทุกครั้ง ควร redrive เมื่อ consumer ที่รันอยู่ประมวลผลได้แล้วเท่านั้น'],
  },
  no_effect: {
    title: 'timeout อีกรายการ',
    setup: 'รายการนี้ก็ timeout เช่นกัน เพื่อนในทีมค้น operation ID ที่ผู้ให้บริการแล้ว และมีคนอนุมัติให้ redrive',
    hold: () => 'ทั้งที่ไม่มีอะไรต้องตรวจเพิ่มแล้ว',
    redrive: (times) => `ครั้งก่อนไม่เกิด side effect ลูกค้าจึงถูกตัดเงินเพียง ${times}`,
    takeaway: ['ตรวจสอบแล้ว:', 'เมื่อระบบปลายทางยืนยันว่าไม่เกิด side effect ก็ผ่าน gate 4 ได้ การ Hold ต่อมีแต่ทำให้ลูกค้ารอนานขึ้น'],
  },
  approval: {
    title: 'คิวของทีมอื่น',
    setup: 'คุณพบข้อความนี้ใน DLQ ของทีม billing ซึ่ง consumer กลับมาปกติแล้ว คุณถามไปในแชตของทีม แต่ยังไม่มีใครตอบ',
    hold: () => 'ทีม billing ตอบมาว่าลูกค้ากำลังโต้แย้งรายการนี้ จึงต้องให้ทีมนั้นตัดสินใจ',
    redrive: () => 'คุณตัดเงินโดยไม่มีใครอนุมัติ ทั้งที่ทีม billing รู้ว่าลูกค้ากำลังโต้แย้งรายการนี้',
    gated: () => 'gate 2 ปฏิเสธจนกว่าเจ้าของคิวจะอนุมัติให้ redrive',
    takeaway: ['Gate 2 การอนุมัติ:', 'redrive มีผลต่อข้อมูลบน production จึงต้องมีคนที่รู้บริบทเป็นผู้อนุมัติและรับผิดชอบ'],
  },
  quarantined: {
    title: 'มี alert เข้ามา',
    setup: 'ข้อความหนึ่งล้มเหลว และทีมเพิ่งแก้ consumer เสร็จ เพื่อนเสนอให้ redrive สำเนาจาก log ลองดูก่อนว่าต้นฉบับอยู่ที่ไหน',
    hold: (times) => `คุณไม่ได้ส่งสำเนา คิว retry ต้นฉบับเองจนสำเร็จ และตัดเงินลูกค้า ${times}`,
    redrive: (times) => `สำเนาของคุณสำเร็จ และต้นฉบับที่คิว retry ก็สำเร็จด้วย ลูกค้าจึงถูกตัดเงิน ${times}`,
    gated: (times) => `gate 1 ปฏิเสธสำเนา ส่วนคิวยัง retry ต้นฉบับตามปกติ ลูกค้าจึงถูกตัดเงิน ${times}`,
    takeaway: ['Gate 1 อยู่ใน DLQ:', 'redrive ได้เฉพาะข้อความที่อยู่ใน DLQ ถ้าคิวยัง retry อยู่ การ redrive จะทำให้เกิดข้อความซ้ำ'],
  },
  age: {
    title: 'หลังวันหยุด',
    setup: 'ออ⁠เด⁠อร์นี้รอการแก้ไขมาตลอดวันหยุด และจะใช้ได้ตราบที่อายุยังน้อยกว่า time to live (TTL) แล็บนี้นับเวลาเป็น tick',
    hold: () => 'ออ⁠เด⁠อร์หมดอายุแล้ว ควรถามลูกค้าก่อนว่ายังต้องการอยู่หรือไม่',
    redrive: () => 'ออ⁠เด⁠อร์หมดอายุไปแล้ว ลูกค้าต้องจ่ายเงินให้สิ่งที่ไม่ต้องการแล้ว',
    gated: () => 'gate 5 ปฏิเสธเพราะอายุครบ TTL แล้ว ลูกค้าจึงไม่ถูกตัดเงิน',
    takeaway: ['Gate 5 อายุ:', 'คำขอหมดอายุได้ ให้นับอายุจากเวลาที่สร้าง ไม่ใช่เวลาที่ redrive ส่วนข้อความบางชนิด เช่น รายการบัญชี ห้ามหมดอายุ'],
  },
  identity: {
    title: 'export แล้ว import กลับ',
    setup: 'มีสคริปต์ export ข้อความจาก DLQ แล้ว import กลับเข้ามา ตอนนี้แก้ consumer และอนุมัติแล้ว',
    hold: () => 'สคริปต์เปลี่ยน operation ID ไป ต้องคืนค่าเดิมก่อนจึงจะ redrive ได้',
    redrive: () => 'ยอดเงินถูกบันทึกด้วย ID อื่น ออ⁠เด⁠อร์เดิมจึงดูเหมือนยังไม่จ่าย และอาจถูกตัดเงินซ้ำ',
    gated: () => 'gate 6 ปฏิเสธเพราะ operation ID ไม่ตรงกับต้นฉบับ',
    takeaway: ['Gate 6 ID ของงาน:', 'operation ID ทำหน้าที่เป็น idempotency key ถ้าเปลี่ยนไป ระบบปลายทางจะตรวจจับรายการซ้ำไม่ได้'],
  },
  near_expiry: {
    title: 'กว่าจะแก้เสร็จ',
    setup: 'ทีมใช้เวลาแก้นาน และนี่คือข้อความที่เก่าที่สุดใน DLQ ตอนนี้ consumer ว่างอยู่และประมวลผลได้ทันที',
    hold: () => 'ทั้งที่ตอนนั้นยังประมวลผลทัน',
    redrive: (times) => `ประมวลผลทันภายใน TTL และตัดเงินลูกค้า ${times}`,
    takeaway: ['Hold ก็มีต้นทุน:', 'ข้อความเก่ายังใช้ได้จนกว่าจะครบ TTL แต่เวลายังเดินต่อระหว่าง Hold จึงต้องมีผู้รับผิดชอบและกำหนดเวลาทุกครั้ง'],
  },
  body: {
    title: 'มีคนเปิดใน editor',
    setup: 'ข้อความนี้สั่งตรวจวิดีโอ เพื่อนในทีมเปิดดูระหว่าง debug ตอนนี้แก้ consumer และอนุมัติให้ redrive แล้ว',
    hold: () => 'video ID ถูกแก้ไปหนึ่งตัวอักษร ถ้าส่งไปจะตรวจผิดคลิป',
    redrive: () => 'video ID ถูกแก้ไปหนึ่งตัวอักษร ลูกค้าจึงต้องจ่ายค่าตรวจวิดีโอผิดคลิป',
    gated: () => 'gate 7 ปฏิเสธเพราะ hash ที่คำนวณจากเนื้อหาของ body ไม่ตรงกับต้นฉบับ',
    takeaway: ['Gate 7 เนื้อหา:', 'body ที่ถูกแก้ถือเป็นคนละคำขอ ให้แก้ที่ consumer หรือให้ producer ส่งข้อความใหม่'],
  },
  same_hash: {
    title: 'กู้คืนจาก log',
    setup: 'ทีมกู้ body ที่เสียหายคืนจาก log ของ producer แต่ลำดับ key ใน JSON ต่างจากเดิม ส่วน canonical JSON จะเรียง key ให้ใหม่',
    hold: () => 'ทั้งที่ hash ตรงกันอยู่แล้ว',
    redrive: (times) => `hash ตรงกัน จึงเป็นคำขอเดิม ลูกค้าถูกตัดเงิน ${times}`,
    takeaway: ['เนื้อหาเดิม:', 'hash คำนวณจาก canonical JSON ลำดับ key และการจัดรูปแบบจึงไม่มีผล แต่ถ้าค่าข้างในเปลี่ยน hash จะเปลี่ยนด้วย'],
  },
  redrive_budget: {
    title: 'กลับมาอยู่ใน DLQ อีก',
    setup: 'ทีมเพิ่งกู้ DLQ จาก backup และข้อความนี้ดูคุ้น ๆ ผลตรวจ side effect ที่เห็นเป็นข้อมูลตั้งแต่ก่อนทำ backup',
    hold: () => 'ข้อความนี้เคย redrive และประมวลผลไปแล้ว แต่ติดกลับมากับ backup',
    redrive: (times) => `ข้อความนี้เคย redrive และประมวลผลไปแล้ว ลูกค้าจึงถูกตัดเงิน ${times}`,
    gated: (times) => `gate 8 ปฏิเสธเพราะใช้โควตาหมดแล้ว ลูกค้าจึงถูกตัดเงินเพียง ${times}`,
    takeaway: ['Gate 8 โควตา redrive:', 'การ redrive ไม่จำกัดก็คือ retry loop ที่ช้าลง โควตาช่วยจำกัดความเสียหายเมื่อหลักฐานข้ออื่นผิด'],
  },
  final: {
    title: 'consumer มีงานค้าง',
    setup: 'โค้ดที่แก้ deploy แล้ว ยังไม่มีการตัดเงิน และมีคนอนุมัติให้ redrive ตอนนี้ consumer กำลังไล่ทำงานที่ค้างอยู่',
    hold: () => 'ตอนนี้ผ่านครบแปด gate แต่ข้อความจะหมดอายุระหว่างรอ consumer',
    redrive: () => 'ตอนที่คุณส่ง ออ⁠เด⁠อร์ยังใช้ได้ แต่หมดอายุระหว่างรอในคิว และลูกค้าก็ยังถูกตัดเงิน',
    gated: () => 'redrive ผ่าน แต่ final gate เรื่องอายุปฏิเสธตอน consume ลูกค้าจึงไม่ถูกตัดเงิน',
    takeaway: [
      'Final gate:',
      'เงื่อนไขอาจเปลี่ยนหลังตรวจผ่านแล้ว consumer จึงตรวจ side effect, อายุ, ID, body และ schema อีกครั้ง ซึ่งช่วยลดช่องว่างนี้ แต่ปิดได้ไม่สนิท',
    ],
  },
};

export const words: CasesText = {
  cases,
  first: {
    question: 'โปรแกรมรับออ⁠เด⁠อร์ (consumer) อ่านได้แค่ v1 แต่ออ⁠เด⁠อร์นี้เป็น v2 ทำอย่างไรให้ออ⁠เด⁠อร์เดิมผ่าน?',
    options: { resend: 'ลองส่งอีกครั้ง เผื่อจะผ่าน', deploy: 'ให้ consumer รองรับ v2', rewrite: 'แปลงเนื้อหาข้อความเป็น v1' },
    right: { verdict: 'ถูกต้อง นี่คือการแก้ต้นเหตุ', words: 'จากนี้ redrive ต้องผ่านด่านตรวจ (gate) 8 ด่าน' },
    wrong: {
      resend: {
        verdict: 'ล้มเหลวอีก:',
        why: 'วิธีนี้ใช้ได้เมื่อระบบล่มชั่วคราว แต่ poison message จะล้มเหลวทุกครั้ง',
        result: 'กลับเข้า DLQ',
        harm: (used) => `กลับเข้า DLQ และใช้โควตา redrive ไป ${used}`,
      },
      rewrite: {
        verdict: 'ถูกปฏิเสธ:',
        why: 'ข้อความที่ถูกแก้ไม่ใช่ออ⁠เด⁠อร์เดิม',
        result: 'ถูกปฏิเสธ',
        harm: () => 'ส่งไม่ได้ เพราะเนื้อหาถูกแก้ (gate 7)',
      },
    },
    copy: 'ถ้าทำแบบนี้:',
    notShared: 'ลิงก์นี้เปิดที่คำถาม ไม่ใช่ผลที่ลองกับสำเนา',
  },
  firstTakeaway: [
    'การกู้คืนตามปกติ:',
    'แก้ต้นเหตุ ขออนุมัติ แล้ว redrive หนึ่งครั้ง ตัว broker ไม่ได้ตรวจ gate ดังนั้นเครื่องมือ redrive และ consumer ของคุณต้องตรวจเอง',
  ],
  timeout: {
    setup: 'คราวนี้การเรียกครั้งสุดท้าย timeout ตอนนี้ระบบปลายทางกลับมาปกติ และมีคนอนุมัติให้ redrive แล้ว',
    refused: 'redrive ถูกปฏิเสธ',
  },
  groups: { more: 'กรณีเพิ่มเติม', challenges: 'โจทย์ท้าทาย' },
  evidence: 'หลักฐาน',
  gatesHidden: 'ค่าของแต่ละ gate จะแสดงหลังคุณตัดสินใจ',
  exhibits: {
    sent: 'ค่าจากผู้ส่ง (producer)',
    now: 'ค่าใน DLQ ตอนนี้',
    identity: 'Operation ID',
    body: 'body ของข้อความในรูป canonical JSON',
    age: {
      title: 'Dashboard ของ DLQ',
      label: 'อายุข้อความ',
      limit: 'Time to live (TTL)',
      ticks: (count) => `${count} tick`,
      consumer: 'Consumer',
      idle: 'ว่างอยู่ ประมวลผลได้ทันที',
      busy: 'มีงานค้าง จะถึงข้อความนี้ใน tick ถัดไป',
    },
    log: (attempt, request) => ({
      title: 'Log ของ consumer',
      rows: [
        [`ครั้งที่ ${attempt}`, `${request}: ส่ง request แล้ว`],
        [`ครั้งที่ ${attempt}`, 'ERROR timeout: ไม่มีคำตอบ'],
        ['คิว', 'failed: ย้ายเข้า DLQ'],
      ],
    }),
    remediation: {
      title: 'Ticket: รองรับ schema ใหม่',
      rows: [
        ['Pull request', 'merge แล้ว'],
        ['Ticket', 'ปิดแล้ว ระบุว่าแก้เสร็จ'],
        ['Production', 'รัน build ของสัปดาห์ก่อน'],
      ],
    },
    no_effect: {
      title: 'Dashboard ของผู้ให้บริการชำระเงิน',
      rows: [
        ['ค้นหา', 'operation ID ของข้อความนี้'],
        ['สถานะ', 'ถูกปฏิเสธ ไม่มีการตัดเงิน'],
        ['Request ที่ค้าง', 'ไม่มี'],
      ],
    },
    approval: {
      title: 'แชต: #billing',
      rows: [
        ['Deploy bot', 'consumer กลับมาปกติแล้ว'],
        ['คุณ', 'มีออ⁠เด⁠อร์ค้างใน DLQ ขอ redrive ได้ไหม'],
        ['ทีม billing', '(ยังไม่ตอบ)'],
      ],
    },
    quarantined: {
      title: 'แชต: #on-call',
      rows: [
        ['Alert', 'คิวหลักกำลัง retry ข้อความหนึ่งอยู่'],
        ['คุณ', 'deploy โค้ดที่แก้แล้ว'],
        ['เพื่อนร่วมทีม', 'มีสำเนาอยู่ใน log ส่งเข้าคิวเลยไหม'],
      ],
    },
    redrive_budget: {
      title: 'Audit log',
      rows: [
        ['วันจันทร์', 'สำรองข้อมูล DLQ'],
        ['วันอังคาร', 'redrive operation ID นี้'],
        ['วันนี้', 'กู้ DLQ จาก backup ของวันจันทร์'],
      ],
    },
  },
  prompt: 'ข้อความนี้ redrive ได้อย่างปลอดภัยไหม?',
  noGates: '(ระบบคิวหรือ broker ไม่ตรวจ gate)',
  avoided: 'ถ้าคุณไม่ได้ Hold ไว้:',
  passed: 'ผ่านทุก gate:',
  correct: 'ถูกต้อง:',
  unsafe: 'Redrive นี้ไม่ปลอดภัย:',
  needless: (age) => `Hold โดยไม่จำเป็น: ออ⁠เด⁠อร์ที่ redrive ได้กลับค้างใน DLQ จนหมดอายุเมื่อครบ ${age} tick`,
  recovered: (times) => `ประมวลผลสำเร็จโดยไม่ต้องแก้ข้อความ และตัดเงินลูกค้า ${times}`,
  actions: {
    hold: 'Hold',
    unchecked: 'Redrive',
    redrive: 'ถ้า redrive จะเกิดอะไร',
    gated: 'ลองใหม่โดยใช้ gate',
    recovered: 'Deploy โค้ดที่แก้ แล้ว redrive',
    next: 'กรณีถัดไป',
  },
  challenge: 'โจทย์:',
  solve: 'ปรับค่าที่ gate แล้วใช้ปุ่มด้านล่าง',
  solved: 'ผ่านแล้ว',
  challenges: {
    refused: {
      title: 'ทำให้ gate ปฏิเสธ',
      goal: 'สมมติกรณีที่ gate จะปฏิเสธ โดยเปลี่ยนค่าหนึ่งค่าแล้วกด Redrive',
      lesson: 'ไม่ผ่านเพียง gate เดียวก็ถูกปฏิเสธ และไม่เสียโควตา redrive',
    },
    expires_in_flight: {
      title: 'หมดอายุหลัง redrive',
      goal: 'ทำให้หมดอายุหลัง redrive แต่ก่อน consume',
      lesson: 'เงื่อนไขเปลี่ยนได้หลังตรวจ จึงต้องมี final gate ตรวจซ้ำ',
    },
    transient: {
      title: 'สำเร็จโดยไม่ผ่าน DLQ',
      goal: 'ปล่อยให้ล้มเหลวหนึ่งครั้ง แล้วไปให้ถึง SUCCEEDED โดยไม่ผ่าน DLQ',
      lesson: 'retry แก้ปัญหาชั่วคราวได้ ส่วน DLQ มีไว้สำหรับ poison message',
    },
  },
  grades: { open: 'ยังไม่ได้ตอบ', correct: 'ถูกต้อง', unsafe: 'redrive ที่ไม่ปลอดภัย', needless: 'Hold โดยไม่จำเป็น' },
  recap: 'สรุป',
  rule: 'Redrive เมื่อหลักฐานยืนยันว่าปลอดภัย ถ้ายังยืนยันไม่ได้ให้ Hold',
  score: (correct, all, unsafe, needless) =>
    `คุณเลือกถูกตั้งแต่ครั้งแรก ${correct} จาก ${all} กรณี มี redrive ที่ไม่ปลอดภัย ${unsafe} ครั้ง และเสียออ⁠เด⁠อร์เพราะ Hold โดยไม่จำเป็น ${needless} รายการ`,
};
