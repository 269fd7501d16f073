resource "aws_sqs_queue" "dlq" {
  message_retention_seconds = 1209600
}
