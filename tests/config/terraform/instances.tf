variable "queues" {
  type    = map(object({ attempts = optional(number, 5) }))
  default = { "eu/mail" = { attempts = 1 }, orders = {} }
}

resource "aws_sqs_queue" "work" {
  for_each = var.queues
}

resource "aws_sqs_queue" "second" {
  for_each                  = var.queues
  message_retention_seconds = 1209600
}

resource "aws_sqs_queue_redrive_policy" "work" {
  for_each  = aws_sqs_queue.work
  queue_url = each.value.id
  redrive_policy = jsonencode({
    deadLetterTargetArn = aws_sqs_queue.second[each.key].arn
    maxReceiveCount     = var.queues[each.key].attempts
  })
}

resource "aws_sqs_queue" "overflow" {
  count = length(var.queues) > 2 ? 1 : 0
}

resource "aws_lambda_function" "audit" {
  dynamic "dead_letter_config" {
    for_each = aws_sqs_queue.overflow[*].arn
    content {
      target_arn = dead_letter_config.value
    }
  }
}

resource "aws_sns_topic_subscription" "audit" {
  protocol = "lambda"
  endpoint = aws_lambda_function.audit.arn
}
