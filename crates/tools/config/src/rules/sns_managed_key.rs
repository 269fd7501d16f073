//! Rule: SNS, EventBridge and S3 cannot deliver to a queue that is encrypted with the AWS managed key.

use super::{Example, Harm, Queue, Rule, Severity, Text, Violation};
use crate::readers::aws::Sender;

pub(crate) static RULE: Rule = Rule {
    id: "sns_managed_key",
    severity: Severity::Error,
    harm: Harm::Lost,
    title: Text {
        en: "SNS, EventBridge or S3 cannot deliver to the encrypted queue",
        th: "SNS, EventBridge หรือ S3 ส่งข้อความเข้าคิวที่เข้ารหัสไม่ได้",
    },
    message: Text {
        en: "This queue is subscribed to an SNS topic, but SNS cannot use the key alias/aws/sqs, so no message arrives.",
        th: "คิวนี้ subscribe กับ SNS topic แต่ SNS ใช้คีย์ alias/aws/sqs ไม่ได้ จึงไม่มีข้อความใดมาถึงคิว",
    },
    help: Text {
        en: "Use SQS-managed encryption (SSE-SQS), or a customer managed key whose policy allows sns.amazonaws.com.",
        th: "ใช้การเข้ารหัสที่ SQS จัดการเอง (SSE-SQS) หรือใช้ customer managed key ที่ policy อนุญาต sns.amazonaws.com",
    },
    explanation: Text {
        en: "SNS needs kms:GenerateDataKey and kms:Decrypt on the queue's key, and the policy of an AWS managed key \
             cannot be changed. The deployment and each Publish call succeed. SNS then discards the message, unless \
             the subscription has its own DLQ. The same key stops S3 notifications, and an EventBridge rule whose target has \
             no role. EventBridge Scheduler and Pipes use a role, so they are not affected.",
        th: "SNS ต้องมีสิทธิ์ kms:GenerateDataKey และ kms:Decrypt บนคีย์ของคิว แต่ policy ของ AWS managed key แก้ไม่ได้ \
             การ deploy และการเรียก Publish จะสำเร็จ แล้ว SNS จะทิ้งข้อความ เว้นแต่ subscription จะมี DLQ ของตัวเอง \
             คีย์นี้ยังทำให้ S3 notification และ EventBridge rule ที่ target ไม่มี role ส่งข้อความไม่ได้เช่นกัน \
             ส่วน EventBridge Scheduler และ Pipes ใช้ role จึงไม่ได้รับผลกระทบ",
    },
    examples: &[Example::new(
        "template.yaml",
        "
Resources:
  Orders:
    Type: AWS::SQS::Queue
    Properties:
      KmsMasterKeyId: alias/aws/sqs
      RedrivePolicy: { deadLetterTargetArn: !GetAtt Dlq.Arn, maxReceiveCount: 5 }
  Dlq:
    Type: AWS::SQS::Queue
    Properties: { MessageRetentionPeriod: 1209600 }
  Subscription:
    Type: AWS::SNS::Subscription
    Properties: { TopicArn: !Ref Events, Protocol: sqs, Endpoint: !GetAtt Orders.Arn }
",
        "
Resources:
  Orders:
    Type: AWS::SQS::Queue
    Properties:
      SqsManagedSseEnabled: true
      RedrivePolicy: { deadLetterTargetArn: !GetAtt Dlq.Arn, maxReceiveCount: 5 }
  Dlq:
    Type: AWS::SQS::Queue
    Properties: { MessageRetentionPeriod: 1209600 }
  Subscription:
    Type: AWS::SNS::Subscription
    Properties: { TopicArn: !Ref Events, Protocol: sqs, Endpoint: !GetAtt Orders.Arn }
",
    )],
    references: &[(
        "aws",
        "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-key-management.html",
    )],
    check,
};

const EVENTBRIDGE: Text = Text {
    en: "An EventBridge rule sends to this queue without a role, but EventBridge cannot use the key alias/aws/sqs, so no event arrives.",
    th: "EventBridge rule ส่งเข้าคิวนี้โดยไม่มี role แต่ EventBridge ใช้คีย์ alias/aws/sqs ไม่ได้ จึงไม่มี event ใดมาถึงคิว",
};

const EVENTBRIDGE_HELP: Text = Text {
    en: "Use SQS-managed encryption (SSE-SQS), or a customer managed key whose policy allows events.amazonaws.com.",
    th: "ใช้การเข้ารหัสที่ SQS จัดการเอง (SSE-SQS) หรือใช้ customer managed key ที่ policy อนุญาต events.amazonaws.com",
};

const S3: Text = Text {
    en: "An S3 bucket sends notifications to this queue, but S3 cannot use the key alias/aws/sqs, so none arrives.",
    th: "S3 bucket ส่ง notification เข้าคิวนี้ แต่ S3 ใช้คีย์ alias/aws/sqs ไม่ได้ จึงไม่มี notification ใดมาถึงคิว",
};

const S3_HELP: Text = Text {
    en: "Use a customer managed key whose policy allows s3.amazonaws.com.",
    th: "ใช้ customer managed key ที่ policy อนุญาต s3.amazonaws.com",
};

fn check(queue: &Queue) -> Vec<Violation> {
    let Some((span, sender)) = queue.model.aws.managed_key else { return Vec::new() };
    let (reason, message, help) = match sender {
        Sender::Sns => (None, None, None),
        Sender::EventBridge => (Some("eventbridge"), Some(EVENTBRIDGE), Some(EVENTBRIDGE_HELP)),
        Sender::S3 => (Some("s3"), Some(S3), Some(S3_HELP)),
    };
    vec![Violation { reason, message, help, span: Some(span), ..Violation::default() }]
}
