// The text of the Learn section, in Thai.
import type { words as en } from './course.en.ts';

export const words: typeof en = {
  contents: 'สารบัญ',
  start: 'เริ่มบทที่ 1',
  outcomes: { failure: 'ปัญหา', fix: 'วิธีแก้' },
  progress: (done, total, minutes) => `เรียนแล้ว ${done} จาก ${total} ตอน เหลือ ${minutes} นาที`,
  selfCheck: 'ลองตอบเองก่อนดูเฉลย',
  finished: { title: 'ส่วนที่เรียนจบแล้ว', count: (done, total) => `${done} จาก ${total} ตอน` },
  optional: 'เนื้อหาเสริม',
  chapters: {
    dlq: {
      failure: ['ครั้งสุดท้าย timeout', 'ข้อความย้ายเข้า DLQ', 'redrive โดยไม่ตรวจ', 'ตัดเงินสองครั้ง'],
      fix: ['ครั้งสุดท้าย timeout', 'Hold ไว้ใน DLQ', 'ถามปลายทาง พบว่าจ่ายแล้ว', 'ตัดเงินครั้งเดียว'],
      questions: [
        {
          question: 'แก้ consumer และอนุมัติแล้ว แต่การเรียกตัดเงินครั้งสุดท้าย timeout ควร redrive ไหม',
          answer: 'ยังไม่ควร: ให้ค้น operation ID ที่ผู้ให้บริการก่อน และ redrive เมื่อยืนยันได้ว่าไม่มีการตัดเงินและไม่มีคำขอค้างอยู่',
        },
        {
          question: 'body ของ dead letter พิมพ์ผิด ควรแก้แล้ว redrive ไหม',
          answer: 'ไม่ควร: เพราะ body ที่ถูกแก้ถือเป็นคำขอใหม่ ให้แก้ที่ producer แล้วส่งข้อความใหม่',
        },
        {
          question: 'คำขอชำระเงินกับ ledger event ค้างใน DLQ มาหนึ่งสัปดาห์ อย่างไหนหมดอายุได้',
          answer: 'คำขอชำระเงินหมดอายุได้ เพราะลูกค้าอาจไม่ต้องการแล้ว ส่วน ledger event บันทึกสิ่งที่เกิดขึ้นไปแล้ว จึงต้องประมวลผลเสมอ',
        },
        {
          question: 'Hold ข้อความไว้แล้ว จะปิดเรื่องอย่างไร',
          answer: 'กระทบยอดและบันทึกผล ถ้าผ่านทุก gate แล้วให้ redrive ถ้าไม่ผ่านให้ archive ข้อความ และสร้าง operation ใหม่หากยังต้องทำงานนั้น',
        },
      ],
    },
    idempotency: {
      failure: ['ตัดเงิน 100 บาท', 'crash ก่อน ack', 'broker ส่งซ้ำ', 'ตัดเงินรวม 200 บาท'],
      fix: ['ตัดเงินพร้อม idempotency key', 'crash ก่อน ack', 'retry ด้วย key เดิม', 'ตัดเงินรวม 100 บาท'],
      questions: [
        {
          question: 'consumer ตรวจ event ID แล้วจ่ายเงิน จากนั้นจึงบันทึก ID แบบนี้จ่ายซ้ำได้ไหม',
          answer: 'ซ้ำได้: ถ้า crash ก่อนบันทึก ID หรือถ้าข้อความถูกส่งซ้ำไปยัง worker อีกตัวขณะที่ตัวแรกยังทำงานอยู่',
        },
        {
          question: 'เปิด exactly-once ใน Kafka แล้ว consumer ยังเรียกธนาคารซ้ำได้ไหม',
          answer: 'ซ้ำได้: เพราะการ abort transaction ไม่ได้ยกเลิกคำขอที่ส่งไปแล้ว จึงยังต้องส่ง idempotency key ให้ธนาคาร',
        },
        {
          question: 'service commit ออเดอร์แล้ว crash ก่อน publish event เราจะป้องกันไม่ให้ event หายได้อย่างไร?',
          answer: 'ใช้ transactional outbox โดย commit event พร้อมออเดอร์ แล้วให้ relay publish อย่างน้อยหนึ่งครั้ง',
        },
      ],
    },
    streams: {
      failure: ['มี poison message เข้ามา', 'retry ไม่จำกัด', 'ทั้ง partition ต้องรอ', 'consumer lag พุ่งขึ้น'],
      fix: ['มี poison message เข้ามา', 'retry ไม่กี่ครั้ง มี backoff', 'ย้ายเข้า DLQ', 'partition ไปต่อได้'],
      questions: [
        {
          question: 'partition หนึ่งมีงานค้างมาก แต่ partition อื่นว่าง ควรเพิ่ม consumer ไหม',
          answer: 'ไม่ช่วย เพราะในหนึ่ง group มี consumer อ่าน partition ได้ทีละตัว ให้หาว่ามี poison message หรือ hot partition key หรือไม่',
        },
        {
          question: 'cron job มี leader election แล้ว ลูกค้ายังได้อีเมลซ้ำได้ไหม',
          answer: 'ซ้ำได้: เพราะ leader ที่ค้างไปอาจกลับมาทำต่อหลังมีตัวใหม่แล้ว จึงต้องส่ง idempotency key ที่บริการอีเมลรองรับ',
        },
        {
          question: 'worker ค้างจน lease หมดอายุ และมีตัวอื่นรับงานต่อแล้ว อะไรกันไม่ให้ตัวแรกเขียนข้อมูลเมื่อกลับมาทำงาน',
          answer:
            'lease อย่างเดียวกันไม่ได้ ต้องส่ง fencing token ซึ่งเป็นเลขที่เพิ่มขึ้นทุกครั้งที่ claim ไปกับทุกการเขียน และให้ storage ปฏิเสธ token ที่เก่ากว่าของการ claim ครั้งล่าสุด ส่วนการเรียกระบบภายนอกยังต้องใช้ idempotency key',
        },
        {
          question: 'ขั้นโอนเงินของ workflow เกิด timeout ควรคืนวงเงินที่กันไว้เลยไหม',
          answer: 'ยังไม่ควร: เงินอาจโอนสำเร็จแล้ว ให้ retry ด้วย idempotency key เดิม หรือกระทบยอดกับธนาคารก่อน',
        },
      ],
    },
  },
  checklist: {
    lead: 'จบคอร์สแล้ว ถึงเวลาลองใช้กับระบบของคุณ เขียนว่าระบบรับมือแต่ละข้ออย่างไร แล้วนำไปคุยใน design review คำตอบจะบันทึกไว้ในเบราว์เซอร์นี้',
    rows: {
      choice: 'เลือก queue หรือ log โดยดูว่าต้องมีหลาย consumer group หรือต้อง replay หรือไม่',
      idempotent: 'consumer ทุกตัวเป็น idempotent แม้ worker สองตัวได้รับข้อความเดียวกันพร้อมกัน',
      outbox: 'event ที่ต้องตรงกับข้อมูลในฐานข้อมูลส่งผ่าน outbox โดยใช้ ID คงที่และรอ publisher confirm',
      exactlyOnce: 'รู้ว่า exactly-once ที่ใช้ครอบคลุมแค่ไหน และการเรียกระบบภายนอกทุกจุดมี idempotency key หรือมีการกระทบยอด',
      upsert: 'upsert มี version guard และเก็บข้อมูลกันซ้ำไว้นานกว่าช่วงที่ข้อความอาจถูกส่งซ้ำหรือ redrive',
      rebalance: 'commit offset หลังประมวลผล และไม่เกิดผลเสียเมื่อ rebalance ทำให้ทั้ง batch ซ้ำ',
      dead: 'DLQ มีผู้รับผิดชอบ มี runbook สำหรับ redrive และมี alert เมื่อมีข้อความค้าง',
      retry: 'retry จำกัดจำนวนครั้ง มี backoff กับ jitter และไม่บล็อก partition',
      lag: 'วัด consumer lag เป็นเวลาและตั้ง alert ไว้',
      partitions: 'จำนวน partition เผื่อการเติบโต และไม่มี hot key ที่รู้อยู่แล้ว',
      age: 'consumer ตรวจข้อความหมดอายุ และระบุไว้แล้วว่าข้อความแบบใดห้ามทิ้ง',
      periodic: 'periodic job ทุกงานเป็น idempotent มี leader หรือ lock มี jitter และมี overrun policy สำหรับกรณีที่รอบก่อนยังไม่จบ',
      alignment: 'ไม่มี crontab ที่เริ่มหลายงานพร้อมกันตอนนาที :00',
      timestamps: 'ความถูกต้องของข้อมูลไม่ขึ้นกับ last write wins',
    },
    groups: { choice: 'การส่งข้อความและข้อความซ้ำ', dead: 'ความล้มเหลวและงานค้าง', periodic: 'ตารางเวลาและนาฬิกา' },
    example: 'เช่น',
    examples: {
      choice: 'Kafka เพราะ billing ต้อง replay',
      idempotent: 'unique event ID (ที่ producer กำหนด ไม่ใช่ message ID ของ broker)',
      outbox: 'ตาราง outbox กับ polling relay',
      exactlyOnce: 'ส่ง refund ID เป็น idempotency key ให้ธนาคาร (ออเดอร์เดียวอาจคืนเงินหลายครั้ง)',
      upsert: 'เก็บ ID 30 วัน ส่วน DLQ เก็บ 14 วัน',
      rebalance: 'commit หลังจบ batch และ handler กันซ้ำ',
      dead: 'ผู้ดูแลคือทีม payments และเตือนตั้งแต่ข้อความแรก',
      retry: 'ลองห้าครั้งแล้วย้ายเข้า DLQ',
      lag: 'alert เมื่อข้อความรอเกินห้านาที',
      partitions: '24 partition ใช้ order ID เป็น key',
      age: 'OTP หมดอายุได้ ledger event ห้ามทิ้ง',
      periodic: 'รันวันละครั้ง ข้ามถ้ารอบก่อนยังไม่จบ',
      alignment: 'กระจายนาทีเริ่มทั่วทั้งชั่วโมง',
      timestamps: 'ทุก update ตรวจคอลัมน์ version',
    },
    answer: 'คำตอบของคุณ',
    review: 'ทบทวน',
    notSaved: 'บันทึกคำตอบไม่ได้ เพราะพื้นที่เก็บข้อมูลของเบราว์เซอร์เต็มหรือถูกบล็อก โปรดดาวน์โหลดหรือคัดลอกคำตอบก่อนออกจากหน้านี้',
    answered: (count, total) => `ตอบแล้ว ${count} จาก ${total} ข้อ`,
    copy: 'คัดลอกเป็น Markdown',
    download: 'ดาวน์โหลด Markdown',
    copied: 'คัดลอกแล้ว',
    notCopied: 'เบราว์เซอร์ไม่อนุญาตให้คัดลอก โปรดดาวน์โหลดไฟล์แทน',
  },
  glossary: { title: 'คำศัพท์', lead: 'คำศัพท์ของคอร์สทั้งภาษาอังกฤษและไทย กดที่คำเพื่อดูตัวอย่างในแล็บ' },
  terms: {
    dlq: { name: 'คิวพักข้อความที่ล้มเหลว', definition: 'คิวแยกสำหรับกักกัน (quarantine) ข้อความที่ retry ครบจำนวนแล้วยังไม่สำเร็จ' },
    redrive: { name: 'การส่งกลับไปลองใหม่', definition: 'การส่งข้อความจาก DLQ กลับเข้าคิวเพื่อประมวลผลอีกครั้ง' },
    consumer: { name: 'ตัวประมวลผลข้อความ', definition: 'โปรแกรมที่รับข้อความจากคิวไปประมวลผล' },
    gate: {
      name: 'เงื่อนไขที่ต้องผ่าน',
      definition: 'ชื่อที่คอร์สนี้ใช้เรียกเงื่อนไขก่อน redrive ส่วน final gate คือการตรวจซ้ำตอน consume ทั้งนี้ gate 8 จำกัดโควตา redrive หรือ “งบ” (budget)',
    },
    hold: { name: 'การเก็บไว้รอตรวจสอบ', definition: 'การตัดสินใจเก็บข้อความไว้ใน DLQ ระหว่างหาหลักฐานเพิ่ม' },
    effect: { name: 'ผลข้างเคียง', definition: 'การเปลี่ยนแปลงนอก consumer เช่น ตัดเงินหรือส่งอีเมล ถ้า timeout เราจะไม่รู้ว่าเกิดขึ้นแล้วหรือยัง' },
    reconciliation: { name: 'การกระทบยอด', definition: 'การเทียบข้อมูลของเรากับระบบปลายทางด้วย operation ID เพื่อดูว่า side effect ใดเกิดขึ้นจริง' },
    ttl: { name: 'อายุสูงสุดของข้อความ', definition: 'เมื่อข้อความมีอายุถึงค่านี้ จะถือว่าหมดอายุและไม่ควรประมวลผลอีก' },
    toctou: { name: 'เงื่อนไขเปลี่ยนหลังตรวจ', definition: 'race condition ที่เงื่อนไขเปลี่ยนไปหลังตรวจผ่าน แต่ก่อนลงมือทำจริง' },
    checker: {
      name: 'ตัวตรวจทุกสถานะ',
      definition: 'โปรแกรมที่ไล่ตรวจทุกสถานะของแบบจำลองในขอบเขตที่กำหนด แล้วแสดงลำดับขั้นที่ทำให้ผิดกฎ (counterexample)',
    },
    ack: { name: 'การยืนยันกับ broker', definition: 'สัญญาณจาก consumer ว่า broker ไม่ต้องส่งข้อความนี้อีก ใน Kafka คือการ commit offset' },
    atMostOnce: { name: 'ส่งไม่เกินหนึ่งครั้ง', definition: 'ack ก่อนแล้วค่อยประมวลผล ถ้า crash ระหว่างนั้น ข้อความจะหาย' },
    atLeastOnce: { name: 'ส่งอย่างน้อยหนึ่งครั้ง', definition: 'ประมวลผลก่อนแล้วค่อย ack ถ้า crash ระหว่างนั้น ข้อความจะถูกประมวลผลซ้ำ' },
    idempotent: { name: 'รับซ้ำได้โดยผลไม่ซ้ำ', definition: 'consumer ที่ให้ผลเหมือนเดิม ไม่ว่าจะได้รับข้อความเดียวกันกี่ครั้ง' },
    idempotencyKey: { name: 'รหัสกันทำซ้ำ', definition: 'ID ที่คงเดิมทุกครั้งที่ retry งานเดียวกัน ปลายทางจึงรู้ว่าเป็นคำขอซ้ำและไม่ทำอีก' },
    outbox: {
      name: 'ตารางพัก event ขาออก',
      definition: 'ตารางที่ service เขียน event ขาออกลงไปใน transaction เดียวกับข้อมูล ทั้งสองอย่างจึง commit พร้อมกันหรือไม่ commit เลย',
    },
    relay: {
      name: 'ตัวส่ง event จาก outbox',
      definition:
        'process ที่ publish event จาก outbox มีสองแบบ คือแบบ polling publisher ซึ่ง query ตาราง ส่วนแบบ log tailing จะอ่าน transaction log ของฐานข้อมูล ทั้งสองแบบ publish ซ้ำได้',
    },
    publisherConfirm: { name: 'คำยืนยันจาก broker', definition: 'คำตอบจาก broker ว่ารับข้อความไว้แล้ว ถ้าไม่มี ผู้ส่งจะไม่รู้ว่าข้อความไปถึงหรือไม่' },
    dedupTable: {
      name: 'ตารางกันซ้ำ',
      definition: 'ตารางเก็บ event ID ของข้อความที่ประมวลผลแล้วโดยมี unique constraint เรียกอีกชื่อว่า inbox ตารางโตขึ้นทุกข้อความ จึงต้องลบแถวเก่า',
    },
    upsert: {
      name: 'เพิ่มหรืออัปเดต',
      definition: 'เพิ่มแถวใหม่ หรืออัปเดตถ้ามี business ID นั้นอยู่แล้ว การเขียนค่าล่าสุดซ้ำไม่มีผล แต่ข้อความซ้ำที่มาช้าจะทำให้ค่าเก่ากลับมา',
    },
    versionGuard: { name: 'เงื่อนไขตรวจ version', definition: 'เงื่อนไขให้เขียนเฉพาะเมื่อ version ใหม่กว่าที่เก็บไว้ ข้อความซ้ำที่มาช้าจึงไม่มีผล' },
    exactlyOnce: {
      name: 'มีผลครั้งเดียวภายในระบบ',
      definition: 'การรับประกันว่าผลของแต่ละข้อความถูก commit ครั้งเดียวภายในระบบเดียว เช่น Kafka แต่ handler ยังรันซ้ำได้ และไม่ครอบคลุมการเรียกระบบภายนอก',
    },
    kafkaTransaction: {
      name: 'transaction ของ Kafka',
      definition:
        'commit record ขาออกพร้อม offset ขาเข้า หรือไม่ commit เลย ส่วน consumer ที่ตั้ง isolation.level=read_committed จะข้าม record ที่ถูก abort',
    },
    effectivelyOnce: {
      name: 'ส่งซ้ำได้แต่มีผลครั้งเดียว',
      definition: 'at-least-once ร่วมกับการประมวลผลแบบ idempotent ข้อความอาจมาหลายครั้ง แต่มีผลเพียงครั้งเดียว',
    },
    offsetCommit: {
      name: 'การบันทึกตำแหน่งที่อ่าน',
      definition: 'การบันทึกตำแหน่งของ consumer group ใน partition ข้อความที่ประมวลผลหลัง commit ล่าสุดจะถูกส่งซ้ำเมื่อ crash',
    },
    rebalance: {
      name: 'การแบ่ง partition ใหม่',
      definition: 'การแบ่ง partition ใหม่เมื่อมี consumer เข้าหรือออกจาก group ผู้รับช่วงจะเริ่มจาก offset ที่ commit ไว้ล่าสุด',
    },
    log: {
      name: 'บันทึกที่อ่านย้อนได้',
      definition: 'log ยังเก็บข้อความไว้หลังอ่าน แต่ละ consumer group จำตำแหน่ง (offset) ของตัวเอง และย้อนกลับไป replay ได้',
    },
    partition: { name: 'ส่วนย่อยของ log', definition: 'ส่วนของ log ที่รักษาลำดับข้อความ ในแต่ละ consumer group มี consumer อ่านได้ทีละตัว' },
    poison: { name: 'ข้อความที่ล้มเหลวทุกครั้ง', definition: 'ข้อความที่ retry กี่ครั้งก็ไม่สำเร็จ เช่น ข้อมูลผิดรูปแบบ' },
    blocking: { name: 'หัวคิวขวางทั้งแถว', definition: 'ข้อความเดียวที่ค้างอยู่หัวคิวทำให้ทุกข้อความถัดไปใน partition ต้องรอ' },
    backoff: { name: 'รอนานขึ้นและสุ่มเวลา', definition: 'รอนานขึ้นหลังล้มเหลวแต่ละครั้งและสุ่มเวลารอ เพื่อไม่ให้ retry พร้อมกันจนเกิด retry storm' },
    lag: { name: 'งานค้างที่ยังอ่านไม่ทัน', definition: 'ระยะที่ consumer ตามหลัง producer วัดเป็นจำนวนข้อความหรือเวลา' },
    hot: { name: 'partition ที่รับงานหนักเกิน', definition: 'partition ที่ได้ข้อความมากกว่าตัวอื่นมาก มักเกิดจากข้อความกระจุกที่ partition key เดียว' },
    retention: { name: 'ระยะเวลาเก็บข้อความ', definition: 'เมื่อพ้นระยะนี้ broker จะลบข้อความ แม้ยังไม่มีใครอ่าน' },
    leader: { name: 'การเลือกเครื่องหลัก', definition: 'การเลือก replica ตัวเดียวให้รันงาน แต่ leader ที่ค้างไปอาจกลับมาทำต่อหลังมีตัวใหม่แล้ว' },
    lease: {
      name: 'สิทธิ์จองงานแบบจำกัดเวลา',
      definition: 'การ claim งานแบบมีเวลาหมดอายุ worker อื่นจึงรับต่อได้หลัง crash เช่นเดียวกับ visibility timeout ของ SQS',
    },
    skew: { name: 'นาฬิกาไม่ตรงกัน', definition: 'ผลต่างของเวลาบนนาฬิกาสองเครื่องในขณะเดียวกัน' },
    lww: { name: 'ยึดค่าที่ timestamp ล่าสุด', definition: 'การแก้ conflict โดยเก็บค่าที่ timestamp มากที่สุด ถ้ามี clock skew ค่าที่เขียนทีหลังอาจถูกทิ้ง' },
    durable: { name: 'ทำงานต่อได้หลัง crash', definition: 'การบันทึกผลของทุกขั้น เพื่อให้ workflow ทำต่อจากประวัติได้หลัง crash' },
    saga: { name: 'การย้อนรายการ', definition: 'ขั้นตอนที่ย้อนผลของงานที่ทำไปแล้ว เมื่อขั้นถัดมาล้มเหลวถาวร' },
  },
};
