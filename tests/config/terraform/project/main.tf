variable "visibility" {
  default = 900
}

module "orders" {
  source = "./queue"

  name       = "orders"
  visibility = var.visibility
}

resource "aws_lambda_function" "worker" {
  function_name = "worker"
  role          = "arn:aws:iam::123456789012:role/worker"
  package_type  = "Image"
  image_uri     = "worker:1"
  timeout       = 60
}

resource "aws_lambda_event_source_mapping" "worker" {
  event_source_arn = module.orders.arn
  function_name    = aws_lambda_function.worker.arn
  batch_size       = 1
}

resource "aws_sqs_queue" "mail" {
  for_each = toset(["eu", "us"])

  name = "mail-${each.key}"
}
