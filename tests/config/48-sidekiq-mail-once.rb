class ReceiptMailJob
  include Sidekiq::Job
  sidekiq_options queue: "mail", retry: 0, dead: false

  def perform(order_id)
    ReceiptMailer.send_for(order_id)
  end
end
