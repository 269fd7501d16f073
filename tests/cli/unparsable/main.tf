# A queue whose block is not closed.
resource "aws_sqs_queue" "orders" {
