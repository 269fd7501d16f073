variable "name" {}
variable "visibility" {}

variable "failure_retention" {
  default = 600
}

resource "aws_sqs_queue" "this" {
  name                       = var.name
  visibility_timeout_seconds = var.visibility
  redrive_policy = jsonencode({
    deadLetterTargetArn = aws_sqs_queue.second.arn
    maxReceiveCount     = 5
  })
}

resource "aws_sqs_queue" "second" {
  name                      = "${var.name}-second"
  message_retention_seconds = var.failure_retention
}

output "arn" {
  value = aws_sqs_queue.this.arn
}
