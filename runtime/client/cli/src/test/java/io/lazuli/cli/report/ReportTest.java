package io.lazuli.cli.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Csv;
import io.lazuli.api.meter.BillingApi;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {
    private static final String BILL = """
            {"month":"2026-11","estimate":true,"asOf":"2026-11-20T10:00:00Z","currency":"EUR","scope":"","by":"team",
            "total":"0.10","forecast":"0.20","groups":[{"name":"=<b>é,","total":"0.10","forecast":"0.20","lines":[
            {"owner":"account/a","item":"transactions","from":"2026-11-16","quantity":"20","unit":"request","price":"0.05",
            "per":10,"amount":"0.10"}]}]}""";

    @Test
    void anOpenMonthIsMarkedInEveryFormAndATagStaysText() {
        Report report = BillLayout.of(ApiJson.read(BILL, BillingApi.Bill.class));
        assertEquals("""
                Bill 2026-11 (estimate)
                The month is open. Usage until 2026-11-20 10:00:00 UTC.
                Forecast for the whole month: 0.20 EUR, if usage goes on as in the last 24 hours.

                OWNER        ITEM                          QUANTITY  PRICE                 AMOUNT  FORECAST
                account/a    transactions from 2026-11-16        20  0.05 per 10 requests    0.10
                team==<b>é,  subtotal                                                        0.10      0.20

                Total        EUR                                                             0.10      0.20""", report.table());
        assertEquals("month,estimate,currency,owner,item,from,quantity,unit,price,per,amount,tag:team\r\n"
                + "2026-11,true,EUR,account/a,transactions,2026-11-16,20,request,0.05,10,0.10,\"'=<b>é,\"\r\n", report.csv());
        assertTrue(report.html().contains("<h1>Bill 2026-11 (estimate)</h1>"));
        assertTrue(report.html().contains("<td>team==&#60;b&#62;&#233;,</td>"));
    }

    @Test
    void noCellBeginsLikeAFormula() {
        assertEquals("'+1,'-1,'@a,' =1,\"'\tx\",\"a;'=1\",\"a\"\"b\",a-b\r\n",
                Csv.of(List.of(List.of("+1", "-1", "@a", " =1", "\tx", "a;=1", "a\"b", "a-b"))));
    }

    @Test
    void usageIsHandyForPeopleAndExactForPrograms() {
        Report report = UsageLayout.of(ApiJson.read("""
                {"lines":[{"group":"account/a","meter":"storage","quantity":"5798205849601","unit":"byte-seconds"}]}""",
                BillingApi.Usage.class), false);
        assertTrue(report.table().endsWith(" 1.5  GiB-hours"), report.table());
        assertTrue(report.csv().endsWith(",5798205849601,byte-seconds\r\n"));
    }
}
