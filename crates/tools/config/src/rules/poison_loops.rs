//! Rule: a poison message is redelivered indefinitely.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::SettingId;
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;

pub(crate) static RULE: Rule = Rule {
    id: "poison_loops",
    severity: Severity::Warning,
    harm: Harm::Blocked,
    title: Text {
        en: "a poison message is redelivered indefinitely", th: "poison message ถูกส่งซ้ำไม่สิ้นสุด"
    },
    message: Text {
        en: "A message that crashes its consumer is redelivered indefinitely.",
        th: "ข้อความที่ทำให้ consumer crash จะถูกส่งซ้ำไม่สิ้นสุด",
    },
    help: Text {
        en: "Limit the number of deliveries, and add a DLQ. In RabbitMQ this needs a quorum queue.",
        th: "จำกัดจำนวนครั้งที่ส่งและเพิ่ม DLQ ใน RabbitMQ ต้องใช้ quorum queue",
    },
    explanation: Text {
        en: "The broker requeues unacknowledged messages after a crash. Without a delivery limit, the same \
             message crashes one consumer after another. Since RabbitMQ 4.3, a requeue with basic.nack does not \
             count toward the limit.",
        th: "broker จะ requeue ข้อความที่ยังไม่ acknowledge หลัง crash ถ้าไม่มี delivery limit ข้อความเดิมจะทำให้ consumer crash ต่อไปเรื่อย ๆ ส่วนใน RabbitMQ 4.3 ขึ้นไป การ requeue ด้วย basic.nack จะไม่นับรวมใน delivery limit",
    },
    references: &[],
    examples: &[EXAMPLE],
    check,
};

const SPRING: Text = Text {
    en: "The backoff has no limit, so a poison message is retried indefinitely and blocks its partition.",
    th: "backoff ไม่มีขีดจำกัด poison message จึงถูก retry ไม่สิ้นสุดและขวาง partition",
};

const SPRING_HELP: Text = Text {
    en: "Limit the backoff's attempts, and keep failed records with a DeadLetterPublishingRecoverer.",
    th: "จำกัดจำนวนครั้งของ backoff และเก็บ record ที่ล้มเหลวด้วย DeadLetterPublishingRecoverer",
};

const NACK: Text = Text {
    en: "A message that the consumer requeues with basic.nack never reaches the delivery limit, so it is redelivered \
         indefinitely.",
    th: "ข้อความที่ consumer ส่งกลับเข้าคิวด้วย basic.nack จะไม่มีวันถึง delivery limit จึงถูกส่งซ้ำไม่สิ้นสุด",
};

const NACK_HELP: Text = Text {
    en: "Requeue with basic.reject. Since RabbitMQ 4.3, basic.nack does not count as a failed delivery.",
    th: "ให้ requeue ด้วย basic.reject เพราะตั้งแต่ RabbitMQ 4.3 เป็นต้นไป การใช้ basic.nack ไม่นับเป็นการส่งที่ล้มเหลว",
};

fn check(queue: &Queue) -> Vec<Violation> {
    // Only `basic.nack` gets past a delivery limit.
    if queue.system == "rabbitmq" && queue.model.fact(SettingId::MaxAttempts).is_set() {
        return queue.if_reachable(Hazard::RedeliveredForever, |found| Violation {
            message: Some(NACK),
            help: Some(NACK_HELP),
            // The search loops through crashes, which do count toward the limit.
            trace: Vec::new(),
            ..found
        });
    }
    let is_spring = queue.system == "spring-kafka";
    queue.if_reachable(Hazard::RedeliveredForever, |found| Violation {
        message: is_spring.then_some(SPRING),
        help: is_spring.then_some(SPRING_HELP),
        fix: queue.fix(Remedy::LimitDeliveries, Applicability::NeedsDecision),
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "KafkaConfig.java",
    r"
import org.springframework.kafka.listener.*;

class KafkaConfig {
    @Bean
    DefaultErrorHandler errorHandler(KafkaTemplate<Object, Object> template) {
        var recoverer = new DeadLetterPublishingRecoverer(template);
        return new DefaultErrorHandler(recoverer, new FixedBackOff(1000L, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
",
    r"
import org.springframework.kafka.listener.*;

class KafkaConfig {
    @Bean
    DefaultErrorHandler errorHandler(KafkaTemplate<Object, Object> template) {
        var recoverer = new DeadLetterPublishingRecoverer(template);
        return new DefaultErrorHandler(recoverer, new FixedBackOff(1000L, 4));
    }
}
",
);
