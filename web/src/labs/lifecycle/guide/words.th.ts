// The guide's text after its first step, and the takeaway, in Thai.
import type { GuideWords } from './words.en.ts';

export const words: GuideWords = {
  steps: {
    deploy: ['แก้ต้นเหตุก่อน', 'จะผ่าน gate 3 ได้ consumer ต้องอ่าน schema นี้ได้'],
    confirm_fix: ['ยืนยันการแก้', 'ตัว consumer รุ่นใหม่ทดสอบผ่านแล้ว ให้ยืนยันที่ gate 3'],
    approve: ['ขออนุมัติ', 'จะผ่าน gate 2 ได้ เจ้าของระบบต้องตกลงก่อน'],
    redrive: ['แก้และอนุมัติแล้ว', 'ตอนนี้ส่งกลับผ่าน [#gate:gate] ได้เลย เรียกว่า [#redrive:redrive]'],
    consume: ['ส่งกลับแล้ว แต่ยังไม่ได้ทำ', 'ก่อน [#consumer:consumer] รับไปทำ จะตรวจ [#gate:gate] 3 ถึง 7 ซ้ำ'],
    done: ['ตัดเงินครั้งเดียว', 'คุณแก้ที่ consumer โดยไม่แตะออเดอร์เลย'],
    duplicated: ['ประมวลผลแล้ว แต่ไม่ปลอดภัย', 'ครั้งก่อนอาจตัดเงินไปแล้ว กรณีถัดไปจะแสดงว่าควรทำอย่างไร'],
    noSchema: ['ข้อความนี้ไม่มี "schema_version":', 'ตัว consumer ของแล็บต้องใช้ฟิลด์นี้ ให้เพิ่มฟิลด์แล้วเริ่มใหม่'],
    holding: ['คุณเลือกที่จะยังไม่ redrive', 'ข้อความยังอยู่ใน DLQ และ redrive ภายหลังได้'],
    receiveRefused: ['ข้อความนี้ถูกแก้ไข', 'การรับทุกครั้งจะตรวจ gate 6 และ 7 ข้อความจึงถูกปฏิเสธก่อนถึง consumer ลองกดดูได้'],
    receiveSucceeds: ['ต้นเหตุถูกแก้แล้ว', 'ตอนนี้รองรับ schema นี้แล้ว ครั้งถัดไปจึงสำเร็จโดยไม่ต้องผ่าน DLQ'],
    rewind: ['ถูกปฏิเสธจนกว่างานของคุณจะครบ', 'ไม่มีข้อเท็จจริงใดห้าม redrive ให้กลับไปแก้ต้นเหตุและอนุมัติส่วนที่ยังขาด'],
    notInDlq: ['ถูกปฏิเสธเพราะไม่ได้รอ redrive อยู่', 'ให้กลับไปที่สถานะก่อนถูกปฏิเสธ'],
    different_case: ['การปฏิเสธนั้นถูกต้องแล้ว', 'เมื่อเปลี่ยนข้อเท็จจริงก็กลายเป็นอีกกรณี ซึ่งลองดูได้ แต่ในระบบจริงเปลี่ยนไม่ได้ สิ่งที่ต้องทำคือเขียน hold note'],
    stop: ['หยุดก่อน: รับตอนนี้อาจตัดเงินซ้ำ', 'gate 4 ป้องกันเฉพาะการ redrive ส่วนการรับตามปกติต้องใช้ idempotent consumer (บทที่ 2) ซึ่งตัวนี้ยังไม่ใช่'],
  },
  closing: ['ในระบบจริง เห็น SUCCEEDED แล้วให้เช็กยอดด้วย', 'คิวในระบบจริงไม่มี [#gate:gate] จนกว่าคุณจะสร้างเอง'],
  blocked: {
    hold: ['อย่า redrive'],
    keep_holding: ['Hold ไว้ถูกต้องแล้ว', 'เหตุผลอยู่ในบันทึกแล้ว'],
    write_note: ['gate ปฏิเสธถูกต้องแล้ว', 'ให้เขียน hold note'],
    consume: ['ตอนนี้ไม่ปลอดภัยแล้ว', 'กด Consume แล้ว final gate จะปฏิเสธ'],
  },
  reasons: {
    unknown: 'มีแต่ธนาคารที่รู้ว่าตัดเงินหรือยัง (gate 4) ให้เช็กด้วย operation ID นี้',
    happened: 'ลูกค้าถูกตัดเงินไปแล้ว (gate 4) จะแก้โค้ดหรืออนุมัติก็ย้อนไม่ได้',
    gates: {
      remediation: 'ข้อความนี้ไม่มี "schema_version" ที่ถูกต้อง จึงไม่มี consumer ใดอ่านได้ (gate 3)',
      age: 'ข้อความหมดอายุแล้ว (gate 5) จะแก้โค้ดหรืออนุมัติอายุก็ไม่ลดลง',
      identity: 'operation ID เปลี่ยนไป (gate 6) จึงไม่ใช่งานเดิมแล้ว',
      body: 'body ไม่ตรงกับต้นฉบับ (gate 7) จึงไม่ใช่คำขอเดิมแล้ว',
      redrive_budget: 'โควตา redrive หมดแล้ว (gate 8) จะแก้โค้ดหรืออนุมัติก็ไม่ได้โควตาคืน',
    },
  },
  order: {
    fixFirst: '(ส่วน gate 2 จะขออนุมัติหลังแก้เสร็จ)',
    factFirst: (gate) => `gate ${gate} จะปฏิเสธก่อน แต่ถึงทำให้ผ่านก็ยังไม่ปลอดภัย`,
  },
  actions: {
    deploy: (schema) => `Deploy v${schema}`,
    addSchema: 'เพิ่มฟิลด์',
    confirmFix: 'ยืนยันการแก้',
    approve: 'อนุมัติ',
  },
  takeaway: {
    summary:
      'dead-letter queue ช่วยไม่ให้ poison message ถูก retry ไม่รู้จบ ก่อน redrive ให้แก้ต้นเหตุแล้วจึงขออนุมัติ ถ้า side effect เกิดแล้วหรือยังไม่ทราบ หรือข้อความหมดอายุหรือถูกแก้ไข ให้ Hold ไว้และบันทึกเหตุผล ตัว broker ไม่ได้ตรวจ gate เหล่านี้ให้ เครื่องมือ redrive และ consumer ของคุณต้องตรวจเอง',
    systems: {
      SQS: 'redrive policy ย้ายข้อความเข้า DLQ เมื่อรับครบ maxReceiveCount ครั้งแล้วยังไม่สำเร็จ ส่วน StartMessageMoveTask ส่งกลับทุกข้อความ จึงต้องย้ายข้อความที่ Hold ไปคิวอื่นก่อน',
      RabbitMQ: 'quorum queue ส่งข้อความที่เกิน delivery-limit ไปยัง dead-letter exchange ถ้าไม่ได้ตั้ง exchange นี้ไว้ ข้อความจะถูกลบ',
      Kafka: 'consumer group ไม่มี DLQ ในตัว ต้องให้ consumer ของคุณหรือ sink ของ Kafka Connect เขียนข้อความที่ล้มเหลวลง dead-letter topic',
      'Kafka Streams': 'ตั้งแต่เวอร์ชัน 4.2 เป็นต้นไป exception handler เขียนลง DLQ topic ได้ (KIP-1034)',
      'Kafka share groups':
        'ตั้งแต่เวอร์ชัน 4.4 เป็นต้นไป record ที่ถูก reject หรือส่งครบจำนวนครั้งแล้วย้ายไป DLQ topic ได้ (KIP-1191) แต่ record ใน DLQ จะไม่มี body เว้นแต่จะตั้ง errors.deadletterqueue.copy.record.enable เป็น true',
    },
  },
};
