//! Rule: failed asynchronous events are discarded.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::Assumption;
use crate::check::order::Hazard;
use crate::fixes::edit::Remedy;
use crate::fixes::fix::Applicability;
use crate::readers::aws::Trigger;

pub(crate) static RULE: Rule = Rule {
    id: "push_drops",
    severity: Severity::Note,
    harm: Harm::Lost,
    title: Text {
        en: "failed asynchronous events are discarded", th: "event แบบ asynchronous ที่ล้มเหลวถูกทิ้ง"
    },
    message: Text {
        en: "An asynchronous event that fails is discarded.",
        th: "event แบบ asynchronous ที่ล้มเหลวจะถูกทิ้ง",
    },
    help: Text {
        en: "Add a DLQ or an on-failure destination. The function's execution role needs sqs:SendMessage on \
             it.",
        th: "เพิ่ม DLQ หรือ on-failure destination โดย execution role ของ function ต้องมีสิทธิ์ sqs:SendMessage",
    },
    explanation: Text {
        en: "S3, SNS and EventBridge invoke functions asynchronously. Lambda retries a failed event at most \
             twice and then discards it.",
        th: "S3, SNS และ EventBridge เรียก function แบบ asynchronous โดย Lambda จะ retry ไม่เกินสองครั้งแล้วทิ้ง event",
    },
    references: &[("aws", "https://docs.aws.amazon.com/lambda/latest/dg/invocation-async.html")],
    examples: &[EXAMPLE],
    check,
};

const ATTEMPTS: Text = Text {
    en: "An asynchronous event is discarded after {attempts} failed attempts.",
    th: "event แบบ asynchronous จะถูกทิ้งหลังล้มเหลว {attempts} ครั้ง",
};

pub(crate) const NEXT_RUN: Assumption = Assumption::new(
    "next_run",
    Text {
        en: "Only a schedule invokes this function. Assumes that the next run makes up for a failed one.",
        th: "function นี้ถูกเรียกจาก schedule เท่านั้น สมมติว่ารอบถัดไปชดเชยรอบที่ล้มเหลวได้",
    },
);

const OBJECT_KEPT: Assumption = Assumption::new(
    "object_kept",
    Text {
        en: "S3 invokes this function. Assumes that the object stays in the bucket and can be processed again.",
        th: "S3 เป็นผู้เรียกฟังก์ชันนี้ สมมติว่า object ยังอยู่ใน bucket และนำมาประมวลผลใหม่ได้",
    },
);

fn check(queue: &Queue) -> Vec<Violation> {
    queue.if_reachable(Hazard::EventDiscarded, |found| Violation {
        message: found.measure.attempts.filter(|it| *it > 1).and(Some(ATTEMPTS)),
        fix: queue.fix(Remedy::KeepFailures, Applicability::NeedsPermission),
        assumptions: vec![match queue.model.aws.trigger {
            Trigger::Schedule => NEXT_RUN,
            Trigger::Upload => OBJECT_KEPT,
            Trigger::Message => Assumption::DEFAULT_INSTALLATION,
        }],
        ..found
    })
}

const EXAMPLE: Example = Example::new(
    "template.yaml",
    r"
Resources:
  Worker:
    Type: AWS::Serverless::Function
    Properties:
      Events:
        Orders:
          Type: SNS
          Properties: { Topic: !Ref Topic }
",
    r"
Resources:
  Worker:
    Type: AWS::Serverless::Function
    Properties:
      DeadLetterQueue: { Type: SQS, TargetArn: !GetAtt Dlq.Arn }
      Events:
        Orders:
          Type: SNS
          Properties: { Topic: !Ref Topic }
",
);
